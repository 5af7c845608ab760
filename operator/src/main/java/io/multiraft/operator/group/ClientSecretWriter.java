package io.multiraft.operator.group;

import static io.multiraft.operator.status.ConditionType.UP_TO_DATE;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.cluster.certificates.ClusterCertificates;
import io.multiraft.operator.group.model.GroupPlan;
import io.multiraft.operator.group.model.WaitQueue;
import io.multiraft.operator.kubernetes.ApiRefusals;
import io.multiraft.operator.kubernetes.ObjectApplier;
import io.multiraft.operator.kubernetes.ObjectDeleter;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Keeps Secrets with which clients reach a group, in the layout of a Service Binding. Each is made
 * by one write, renewed when that is due, and deleted by Kubernetes with the group. Thread-safe.
 */
final class ClientSecretWriter {
  private static final Duration LOOK_AT_MOST_EVERY = Duration.ofMinutes(1);
  private static final Duration LOOK_AT_LEAST_EVERY = Duration.ofHours(1);

  private static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration AFTER_PROBLEM = Duration.ofSeconds(30);

  /** Of a Service Binding for etcd. */
  private static final String TYPE = "servicebinding.io/etcd";

  /**
   * How it is with a Secret.
   *
   * @param isThere whether the status is to name it
   * @param problem a problem that a person has to solve
   * @param again when to look again
   */
  record Outcome(boolean isThere, Optional<Finding> problem, Duration again) {}

  /** Issues the certificate in a Secret. */
  interface Content {
    /**
     * Returns the entries; empty if something else has to happen first.
     *
     * @param before the Secret that is there
     */
    Optional<Map<String, String>> of(Optional<Secret> before);
  }

  /**
   * A Secret that is to be there.
   *
   * @param uid in its certificate
   * @param isNamed whether the group's status names it already
   */
  record Wanted(String name, String uid, boolean isNamed) {}

  private record Key(String groupUid, String name) {}

  /** What a Secret says, and until when it need not be looked at. */
  private record Known(String uid, String endpoint, String authorities, Instant lookAgain) {
    /** It is to be written, even if the status names it already. */
    static final Known NOTHING = new Known("", "", "", Instant.MIN);

    boolean isGood(Known wanted) {
      return uid.equals(wanted.uid)
          && endpoint.equals(wanted.endpoint)
          && authorities.equals(wanted.authorities)
          && wanted.lookAgain.isBefore(lookAgain);
    }

    Known until(Instant other) {
      return new Known(uid, endpoint, authorities, other);
    }
  }

  private final ClusterCertificates certificates;
  private final SecretStore secrets;
  private final ObjectDeleter deleter;
  private final InstantSource clock;

  /** When authorities change, so do the Secrets of all groups. */
  private final WriteLimiter renewals;

  private final Map<Key, Known> known = new ConcurrentHashMap<>();

  ClientSecretWriter(
      ClusterCertificates certificates,
      SecretStore secrets,
      ObjectDeleter deleter,
      InstantSource clock,
      WriteLimiter renewals) {
    this.certificates = certificates;
    this.secrets = secrets;
    this.deleter = deleter;
    this.clock = clock;
    this.renewals = renewals;
  }

  /**
   * Sees to a Secret of a group whose cluster has certificates from the operator.
   *
   * @param endpoint where clients reach the group, {@code host:port}
   */
  Outcome ensure(RaftGroup group, Wanted wanted, String endpoint, Content content) {
    boolean isNamed = wanted.isNamed();
    Optional<String> authorities = certificates.authorities(GroupPlan.cluster(group));
    if (authorities.isEmpty()) {
      return new Outcome(isNamed, Optional.empty(), SOON);
    }
    Instant now = clock.instant();
    Duration lookEvery = lookEvery(known.size());
    Key key = new Key(group.getMetadata().getUid(), wanted.name());
    Known good = new Known(wanted.uid(), endpoint, authorities.get(), now);
    if (isNamed
        && endpoint.equals(GroupPlan.status(group).endpoint())
        && !certificates.hasNewAuthority(GroupPlan.cluster(group))) {
      // An operator that has just started looks at all of them, but not at once.
      known.computeIfAbsent(key, first -> good.until(now.plus(upTo(lookEvery))));
    }
    Known last = known.computeIfAbsent(key, first -> Known.NOTHING);
    if (!last.isGood(good)) {
      if (isNamed && !renewals.tryAcquire(GroupPlan.cluster(group), GroupPlan.name(group))) {
        return new Outcome(true, Optional.empty(), WaitQueue.RECHECK_AFTER);
      }
      ObjectMeta metadata = GroupServiceStep.metadata(group, wanted.name());
      Optional<Outcome> obstacle = write(metadata, isNamed, !isNamed, endpoint, content);
      if (obstacle.isPresent()) {
        return obstacle.get();
      }
      last = good.until(now.plus(lookEvery).plus(upTo(lookEvery)));
      known.put(key, last);
    }
    return new Outcome(true, Optional.empty(), Duration.between(now, last.lookAgain()));
  }

  /**
   * A Secret that somebody deleted or changed is mended after twice so long at the latest. The
   * operator may not watch Secrets, and reads about one a second.
   */
  static Duration lookEvery(int secrets) {
    Duration oneEachSecond = Duration.ofSeconds(secrets);
    if (oneEachSecond.compareTo(LOOK_AT_MOST_EVERY) < 0) {
      return LOOK_AT_MOST_EVERY;
    }
    return oneEachSecond.compareTo(LOOK_AT_LEAST_EVERY) > 0 ? LOOK_AT_LEAST_EVERY : oneEachSecond;
  }

  private static Duration upTo(Duration most) {
    return Duration.ofMillis(ThreadLocalRandom.current().nextLong(most.toMillis()));
  }

  /** Empty when the Secret is as it should be. */
  private Optional<Outcome> write(
      ObjectMeta metadata, boolean isNamed, boolean isNew, String endpoint, Content content) {
    // The status goes on to name what it names, or a deleted Secret would pass for a new one.
    Outcome later = new Outcome(isNamed, Optional.empty(), SOON);
    try {
      // Most groups are new: then nothing is asked before the one write.
      Optional<Secret> before =
          isNew ? Optional.empty() : secrets.read(metadata.getNamespace(), metadata.getName());
      if (before.isPresent() && isOfFormerGroup(before.get(), metadata)) {
        // Kubernetes deletes it too, but clients of the new group would wait for that.
        deleter.secret(
            metadata.getNamespace(), metadata.getName(), before.get().getMetadata().getUid());
        before = Optional.empty();
      }
      Optional<Map<String, String>> certificate = content.of(before);
      if (certificate.isEmpty()) {
        return Optional.of(later);
      }
      Map<String, String> entries = new TreeMap<>(certificate.get());
      entries.put("type", "etcd");
      entries.put("provider", "multiraft");
      entries.put("endpoint", "https://" + endpoint);
      if (before.isEmpty()) {
        secrets.create(metadata, TYPE, entries);
      } else {
        secrets.replace(before.get(), metadata, entries);
      }
      return Optional.empty();
    } catch (ObjectApplier.NameTakenException e) {
      return Optional.of(
          new Outcome(
              false,
              Optional.of(Finding.no(UP_TO_DATE, Reason.NAME_TAKEN, e.getMessage())),
              AFTER_PROBLEM));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return isNew ? write(metadata, isNamed, false, endpoint, content) : Optional.of(later);
      }
      return Optional.of(refused(metadata.getName(), isNamed, e));
    }
  }

  private static Outcome refused(String name, boolean isNamed, KubernetesClientException e) {
    Finding problem =
        Finding.no(UP_TO_DATE, Reason.OBJECT_REFUSED, "Secret " + name, ApiRefusals.reason(e));
    return new Outcome(isNamed, Optional.of(problem), AFTER_PROBLEM);
  }

  private static boolean isOfFormerGroup(Secret secret, ObjectMeta wanted) {
    OwnerReference owner = wanted.getOwnerReferences().get(0);
    List<OwnerReference> owners = secret.getMetadata().getOwnerReferences();
    return owners.size() == 1
        && owners.get(0).getKind().equals(owner.getKind())
        && owners.get(0).getName().equals(owner.getName())
        && !owners.get(0).getUid().equals(owner.getUid());
  }

  /** Deletes a Secret that is no longer wanted, unless it belongs to something else. */
  Outcome delete(RaftGroup group, String name) {
    ObjectMeta metadata = GroupServiceStep.metadata(group, name);
    try {
      secrets
          .read(metadata.getNamespace(), name)
          .filter(found -> SecretStore.isOurs(found, metadata))
          .ifPresent(
              found -> deleter.secret(metadata.getNamespace(), name, found.getMetadata().getUid()));
      forget(group, name);
      return new Outcome(false, Optional.empty(), Duration.ZERO);
    } catch (KubernetesClientException e) {
      return refused(name, true, e);
    }
  }

  /** What is known of the Secret does not count any more. */
  void forget(RaftGroup group, String name) {
    known.remove(new Key(group.getMetadata().getUid(), name));
  }
}
