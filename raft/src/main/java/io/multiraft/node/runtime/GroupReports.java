package io.multiraft.node.runtime;

import io.multiraft.node.client.GroupReport;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** Waits for the reports of several nodes. */
public final class GroupReports {
  private GroupReports() {}

  /**
   * Completes with the first report that fits, without waiting for the others.
   *
   * @param noneFits returns the exception to fail with. It gets the failure of a node that did not
   *     answer, or null if all did
   */
  public static CompletableFuture<GroupReport> first(
      List<CompletableFuture<GroupReport>> reports,
      Predicate<GroupReport> fits,
      Function<Throwable, Throwable> noneFits) {
    CompletableFuture<GroupReport> first = new CompletableFuture<>();
    // waits for the checks, not the reports: dependents of a future run in any order
    CompletableFuture<?>[] checks =
        reports.stream()
            .map(report -> report.thenApply(said -> fits.test(said) && first.complete(said)))
            .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(checks)
        .whenComplete((all, failure) -> first.completeExceptionally(noneFits.apply(failure)));
    return first;
  }
}
