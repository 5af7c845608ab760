package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Role;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Who may do what in one store: etcd's users and roles, and whether they count, and the clients
 * that the group knows by name. Immutable, so that any thread may check a request while the state
 * machine applies changes.
 */
public final class AuthState {
  /** Of a store where authentication was never used. */
  static final AuthState UNUSED =
      new AuthState(false, 1, ByteString.EMPTY, new TreeMap<>(), new TreeMap<>());

  private static final int TOKEN_KEY_BYTES = 32;

  private final boolean enabled;
  private final long revision;
  private final ByteString tokenKey;
  private final NavigableMap<String, AuthUser> users;
  private final NavigableMap<String, Role> roles;
  private final ClientList clients;

  /** Computed when a user is first checked. */
  private final Map<String, KeyPermissions> permissions = new ConcurrentHashMap<>();

  /**
   * @param revision rises with each change
   * @param tokenKey signs tokens; chosen whenever authentication is enabled
   */
  AuthState(
      boolean enabled,
      long revision,
      ByteString tokenKey,
      NavigableMap<String, AuthUser> users,
      NavigableMap<String, Role> roles) {
    this(enabled, revision, tokenKey, users, roles, ClientList.NONE);
  }

  private AuthState(
      boolean enabled,
      long revision,
      ByteString tokenKey,
      NavigableMap<String, AuthUser> users,
      NavigableMap<String, Role> roles,
      ClientList clients) {
    this.enabled = enabled;
    this.revision = revision;
    this.tokenKey = Objects.requireNonNull(tokenKey, "tokenKey");
    this.users = Collections.unmodifiableNavigableMap(users);
    this.roles = Collections.unmodifiableNavigableMap(roles);
    this.clients = Objects.requireNonNull(clients, "clients");
  }

  /** Returns a copy with other clients, which is no change of the users. */
  AuthState withClients(ClientList others) {
    return new AuthState(enabled, revision, tokenKey, users, roles, others);
  }

  /** Returns a random key for tokens. */
  public static ByteString newTokenKey() {
    byte[] key = new byte[TOKEN_KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return ByteString.copyFrom(key);
  }

  /** Whether users and roles limit requests. */
  public boolean isEnabled() {
    return enabled;
  }

  /** Whether there was never a user, a role or any other change, and there is no named client. */
  public boolean isUnused() {
    return revision == UNUSED.revision && clients.isEmpty();
  }

  /** The clients that the group knows by name. */
  public ClientList clients() {
    return clients;
  }

  public long revision() {
    return revision;
  }

  public ByteString tokenKey() {
    return tokenKey;
  }

  public Optional<AuthUser> user(String name) {
    return Optional.ofNullable(users.get(name));
  }

  /** All users, sorted by name. */
  public Collection<AuthUser> users() {
    return users.values();
  }

  public Optional<Role> role(String name) {
    return Optional.ofNullable(roles.get(name));
  }

  /** All roles, sorted by name. */
  public Collection<Role> roles() {
    return roles.values();
  }

  NavigableMap<String, AuthUser> copyUsers() {
    return new TreeMap<>(users);
  }

  NavigableMap<String, Role> copyRoles() {
    return new TreeMap<>(roles);
  }

  /** Throws unless authentication is disabled or the user has the role {@code root}. */
  public void requireRoot(Optional<String> name) throws KvException {
    if (!enabled) {
      return;
    }
    AuthUser user = users.get(name.orElseThrow(() -> new KvException(KvError.USER_EMPTY)));
    if (user == null) {
      throw new KvException(KvError.USER_NOT_FOUND);
    }
    if (!user.isRoot()) {
      throw new KvException(KvError.PERMISSION_DENIED);
    }
  }

  /** Throws unless the user may read the keys. */
  public void requireRead(Optional<String> name, ByteString key, ByteString rangeEnd)
      throws KvException {
    if (enabled && !isRoot(name) && !permissions(name).mayRead(KeyRange.of(key, rangeEnd))) {
      throw new KvException(KvError.PERMISSION_DENIED);
    }
  }

  /** Whether the user may change the keys. */
  boolean mayWrite(Optional<String> name, KeyRange keys) throws KvException {
    return !enabled || isRoot(name) || permissions(name).mayWrite(keys);
  }

  /** Whether the user may do everything. */
  private boolean isRoot(Optional<String> name) throws KvException {
    AuthUser user = users.get(name.orElseThrow(() -> new KvException(KvError.USER_EMPTY)));
    if (user == null) {
      throw new KvException(KvError.PERMISSION_DENIED);
    }
    return user.isRoot();
  }

  private KeyPermissions permissions(Optional<String> name) {
    return permissions.computeIfAbsent(name.orElseThrow(), this::computePermissions);
  }

  private KeyPermissions computePermissions(String name) {
    List<Role> granted =
        users.get(name).roles().stream().map(roles::get).filter(Objects::nonNull).toList();
    return new KeyPermissions(granted);
  }
}
