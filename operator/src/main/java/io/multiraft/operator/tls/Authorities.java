package io.multiraft.operator.tls;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The authorities of a cluster, the oldest first: one, and near its end a second one, which
 * everybody trusts for a while before it signs anything. What is to be done follows from the
 * certificates' own dates, so there is no progress that could be lost.
 *
 * @param all at least one
 */
public record Authorities(List<Authority> all) {
  /** How long before the end of the newest there is to be another one. */
  static final Duration SUCCESSOR_BEFORE_END = Duration.ofDays(400);

  /** How long an authority is trusted before it signs: clients keep a bundle for four months. */
  static final Duration TRUSTED_BEFORE_SIGNING = Duration.ofDays(150);

  /**
   * Certificates end with their authority, so a successor that came late signs this much before.
   */
  private static final Duration REPLACED_BEFORE_END = Duration.ofDays(7);

  /** How long an authority counts as new, including the hour by which it is backdated. */
  private static final Duration NEW_FOR = Duration.ofDays(1);

  public Authorities {
    if (all.isEmpty()) {
      throw new IllegalArgumentException("a cluster has at least one authority");
    }
    all =
        all.stream().sorted(Comparator.comparing(one -> one.certificate().getNotBefore())).toList();
  }

  /** A first authority. */
  public static Authorities create(Instant now) {
    return new Authorities(List.of(Authority.create(now)));
  }

  /** With a successor when it is time for one, and without those that have ended. */
  public Authorities renewed(Instant now) {
    List<Authority> kept =
        new ArrayList<>(all.stream().filter(one -> now.isBefore(end(one))).toList());
    if (kept.isEmpty()
        || !now.isBefore(end(kept.get(kept.size() - 1)).minus(SUCCESSOR_BEFORE_END))) {
      kept.add(Authority.create(now));
    }
    return kept.equals(all) ? this : new Authorities(kept);
  }

  private static Instant end(Authority authority) {
    return authority.certificate().getNotAfter().toInstant();
  }

  /** Who signs now: the newest that was trusted for long enough or cannot wait, else the oldest. */
  public Authority signer(Instant now) {
    Authority signer = all.get(0);
    for (Authority one : all) {
      Instant begin = one.certificate().getNotBefore().toInstant();
      if (!now.isBefore(begin.plus(TRUSTED_BEFORE_SIGNING))
          || !now.isBefore(end(signer).minus(REPLACED_BEFORE_END))) {
        signer = one;
      }
    }
    return signer;
  }

  /** Whether the signer was made so recently that some clients may not have it yet. */
  public boolean isSignerNew(Instant now) {
    return now.isBefore(signer(now).certificate().getNotBefore().toInstant().plus(NEW_FOR));
  }

  /** The certificates of all of them in PEM: whom everybody is to trust. */
  public String bundle() {
    return all.stream().map(one -> Pem.of(one.certificate())).collect(Collectors.joining());
  }
}
