package io.multiraft.bench.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The load process: takes commands on its standard input, one a line, and answers each with a line
 * that begins with {@code ok} or {@code error}. Uses nothing but the JDK and one system's client,
 * so that it runs on that system's own class path.
 *
 * <ul>
 *   <li>{@code ready}: waits until every group takes writes
 *   <li>{@code run REQUEST OUTSTANDING MILLIS}: answers with a {@link RoundResult}
 *   <li>{@code verify}: reads everything back, answers with the number of keys
 *   <li>{@code quit}
 * </ul>
 */
public final class Load {
  /** Makes a system's client. */
  @FunctionalInterface
  public interface ClientFactory {
    /**
     * Connects to the servers, which have so many groups.
     *
     * @param servers {@code host:port} of each server, in the order of their ids
     */
    Client connect(List<String> servers, int groups) throws Exception;
  }

  private static final int GROUPS_AWAITED_AT_ONCE = 16;

  private Load() {}

  /**
   * Serves commands until the input ends.
   *
   * @param args number of groups, then {@code host:port} of each server
   */
  public static void serve(String[] args, ClientFactory factory) throws Exception {
    PrintStream answers = System.out;
    System.setOut(System.err); // whatever a client library prints must not mix with answers
    int groups = Integer.parseInt(args[0]);
    List<String> servers = Arrays.asList(args).subList(1, args.length);
    BufferedReader commands =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    try (Client client = factory.connect(servers, groups);
        Workload workload = new Workload(client, groups)) {
      String line;
      while ((line = commands.readLine()) != null && !line.equals("quit")) {
        answers.println(answer(client, workload, line.split(" ")));
        answers.flush();
      }
    }
    System.exit(0); // some client libraries leave threads behind
  }

  private static String answer(Client client, Workload workload, String[] command) {
    try {
      return "ok " + execute(client, workload, command);
    } catch (Exception e) {
      e.printStackTrace();
      return "error " + e;
    }
  }

  private static String execute(Client client, Workload workload, String[] command)
      throws Exception {
    switch (command[0]) {
      case "ready" -> {
        awaitLeaders(client, workload.groups());
        return "";
      }
      case "run" -> {
        RoundResult result =
            workload.run(
                Request.valueOf(command[1]),
                Integer.parseInt(command[2]),
                Long.parseLong(command[3]));
        if (result.failures() > 0) {
          System.err.println(result.failures() + " failures, the last: " + workload.lastFailure());
        }
        return result.toLine();
      }
      case "verify" -> {
        List<String> wrong = workload.verify();
        if (!wrong.isEmpty()) {
          throw new IOException(wrong.size() + " keys are wrong: " + wrong.get(0));
        }
        return Integer.toString(workload.keys());
      }
      default -> throw new IllegalArgumentException("unknown command " + command[0]);
    }
  }

  private static void awaitLeaders(Client client, int groups) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(GROUPS_AWAITED_AT_ONCE);
    try {
      List<Future<?>> waits = new ArrayList<>();
      for (int i = 0; i < groups; i++) {
        int group = i;
        waits.add(
            threads.submit(
                () -> {
                  client.awaitLeader(group);
                  return null;
                }));
      }
      for (Future<?> wait : waits) {
        wait.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
