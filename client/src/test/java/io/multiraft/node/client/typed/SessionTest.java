package io.multiraft.node.client.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SessionTest {
  @Test
  void writeDoesNotOvertakeThoseThatWaitedForTheId() {
    CompletableFuture<Long> id = new CompletableFuture<>();
    Session session = new Session(id);
    List<String> sent = new ArrayList<>();
    session.whenOpened(
        (opened, failure) -> {
          sent.add("first");
          session.whenOpened((same, none) -> sent.add("meanwhile")); // as another thread may
        });
    session.whenOpened((opened, failure) -> sent.add("second"));

    id.complete(7L);
    session.whenOpened((opened, failure) -> sent.add("later, in session " + opened));

    assertThat(sent).containsExactly("first", "second", "meanwhile", "later, in session 7");
  }
}
