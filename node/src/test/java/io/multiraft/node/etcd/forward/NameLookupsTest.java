package io.multiraft.node.etcd.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NameLookupsTest {
  private final CompletableFuture<String> nameServer = new CompletableFuture<>();

  @AfterEach
  void answer() {
    nameServer.complete("address");
  }

  @Test
  void reportsUnknownHost() {
    try (NameLookups lookups = new NameLookups(Duration.ofHours(1))) {
      UnknownHostException unknown = new UnknownHostException("node-1");

      CompletableFuture<String> found =
          lookups.submit(
              () -> {
                throw unknown;
              });

      assertThatThrownBy(() -> found.get(1, TimeUnit.MINUTES)).cause().isSameAs(unknown);
    }
  }

  @Test
  void timesOutWhileLookupHangs() {
    try (NameLookups lookups = new NameLookups(Duration.ofMillis(10))) {
      CompletableFuture<String> hung = lookups.submit(nameServer::join);
      CompletableFuture<String> behind = lookups.submit(nameServer::join);

      for (CompletableFuture<String> found : List.of(hung, behind)) {
        assertThatThrownBy(() -> found.get(1, TimeUnit.MINUTES))
            .hasCauseInstanceOf(TimeoutException.class);
      }
    }
  }

  @Test
  void skipsLookupThatNobodyWaitsFor() throws Exception {
    try (NameLookups lookups = new NameLookups(Duration.ofHours(1))) {
      AtomicInteger resolved = new AtomicInteger();
      CompletableFuture<String> hung = lookups.submit(nameServer::join);
      lookups.submit(resolved::incrementAndGet).completeExceptionally(new TimeoutException());
      CompletableFuture<Integer> next = lookups.submit(resolved::incrementAndGet);

      answer();

      assertThat(hung.get(1, TimeUnit.MINUTES)).isEqualTo("address");
      assertThat(next.get(1, TimeUnit.MINUTES)).isEqualTo(1);
    }
  }

  @Test
  void refusesLookupsBeyondItsBound() throws Exception {
    try (NameLookups lookups = new NameLookups(Duration.ofHours(1))) {
      List<CompletableFuture<String>> accepted = new ArrayList<>();
      for (int i = 0; i < 1 + NameLookups.MAX_WAITING; i++) {
        accepted.add(lookups.submit(nameServer::join));
      }

      CompletableFuture<String> refused = lookups.submit(nameServer::join);
      answer();

      assertThatThrownBy(refused::join).hasCauseInstanceOf(RejectedExecutionException.class);
      for (CompletableFuture<String> found : accepted) {
        assertThat(found.get(1, TimeUnit.MINUTES)).isEqualTo("address");
      }
    }
  }
}
