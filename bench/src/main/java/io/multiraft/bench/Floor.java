package io.multiraft.bench;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * What no replicated write can beat: a follower's sync while the other two servers sync as well,
 * and two round trips (client to leader, leader to follower). Measured with three processes that
 * sync and answer, and a client.
 *
 * @param syncMicros p50 of a write of 300 bytes into zeros and its {@code fdatasync}
 * @param syncP99Micros p99 of the same
 * @param syncCpuMicros CPU time of the same, on average
 * @param roundTripMicros p50 of 300 bytes there and one back over loopback, between processes
 * @param wakeMicros p50 of handing something to another thread that sleeps; no part of the floor,
 *     but what most of a write's way beyond it is made of
 */
record Floor(
    double syncMicros,
    double syncP99Micros,
    double syncCpuMicros,
    double roundTripMicros,
    double wakeMicros) {
  private static final int PROBES = 3;
  private static final int COUNT = 1_000;
  private static final int WARM_UP_SYNCS = 200;

  /** Until Java has compiled what they use, which would else raise the floor. */
  private static final int WARM_UP_ROUND_TRIPS = 6_000;

  /** For the warm-up, and again for the measurement: a slow disk or network gets fewer steps. */
  private static final long MAX_NANOS = 1_000_000_000;

  private static final int BYTES = 300;
  private static final int FILE_BYTES = 1 << 20;

  double micros() {
    return syncMicros + 2 * roundTripMicros;
  }

  static Floor measure(Path home, Path directory) throws IOException, InterruptedException {
    Files.createDirectories(directory);
    List<Process> probes = new ArrayList<>();
    try {
      for (int i = 0; i < PROBES; i++) {
        probes.add(start(home, directory.resolve("floor-" + i)));
      }
      List<BufferedReader> answers = new ArrayList<>();
      for (Process probe : probes) {
        answers.add(
            new BufferedReader(
                new InputStreamReader(probe.getInputStream(), StandardCharsets.US_ASCII)));
      }
      double roundTrip = 0;
      for (BufferedReader answer : answers) {
        roundTrip += roundTripMicros(Integer.parseInt(answer.readLine())) / PROBES;
      }
      for (Process probe : probes) {
        probe.getOutputStream().write('\n');
        probe.getOutputStream().flush();
      }
      double syncP50 = 0;
      double syncP99 = 0;
      double syncCpu = 0;
      for (BufferedReader answer : answers) {
        syncP50 += Double.parseDouble(answer.readLine()) / PROBES;
        syncP99 += Double.parseDouble(answer.readLine()) / PROBES;
        syncCpu += Double.parseDouble(answer.readLine()) / PROBES;
      }
      return new Floor(syncP50, syncP99, syncCpu, roundTrip, measureWake());
    } finally {
      probes.forEach(Process::destroyForcibly);
    }
  }

  private static Process start(Path home, Path file) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            home.resolve("bench/target/multiraft-bench.jar").toString(),
            Floor.class.getName(),
            file.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  private static double roundTripMicros(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(socket.getInputStream());
      byte[] request = new byte[BYTES];
      return p50Micros(
          () -> {
            socket.getOutputStream().write(request);
            in.readByte();
          });
    }
  }

  private static double measureWake() throws IOException {
    ExecutorService other = Executors.newSingleThreadExecutor();
    try {
      return p50Micros(() -> CompletableFuture.runAsync(() -> {}, other).join()) / 2;
    } finally {
      other.shutdown();
    }
  }

  private interface Step {
    void run() throws IOException;
  }

  private static double p50Micros(Step step) throws IOException {
    sortedMicros(WARM_UP_ROUND_TRIPS, step);
    double[] micros = sortedMicros(COUNT, step);
    return micros[micros.length / 2];
  }

  private static double[] sortedMicros(int maxSteps, Step step) throws IOException {
    double[] micros = new double[maxSteps];
    long end = System.nanoTime() + MAX_NANOS;
    int steps = 0;
    do {
      long start = System.nanoTime();
      step.run();
      micros[steps++] = (System.nanoTime() - start) / 1e3;
    } while (steps < maxSteps && System.nanoTime() - end < 0);
    Arrays.sort(micros, 0, steps);
    return Arrays.copyOf(micros, steps);
  }

  /**
   * One probe: answers one connection, then at a byte on its input syncs and prints p50, p99 and
   * CPU time.
   */
  public static void main(String[] args) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      System.out.println(server.getLocalPort());
      try (Socket socket = server.accept()) {
        echo(socket);
      }
    }
    System.in.read();
    Path file = Path.of(args[0]);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocateDirect(FILE_BYTES));
      channel.force(true);
      channel.position(0);
      ByteBuffer record = ByteBuffer.allocateDirect(BYTES);
      ThreadMXBean threads = ManagementFactory.getThreadMXBean();
      Step sync =
          () -> {
            channel.write(record.clear());
            channel.force(false);
          };
      sortedMicros(WARM_UP_SYNCS, sync);
      long cpuNanos = threads.getCurrentThreadCpuTime();
      double[] micros = sortedMicros(COUNT, sync);
      cpuNanos = threads.getCurrentThreadCpuTime() - cpuNanos;
      System.out.println(micros[micros.length / 2]);
      System.out.println(micros[micros.length * 99 / 100]);
      System.out.println(cpuNanos / 1e3 / micros.length);
    }
    Files.delete(file);
  }

  private static void echo(Socket socket) throws IOException {
    socket.setTcpNoDelay(true);
    DataInputStream in = new DataInputStream(socket.getInputStream());
    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
    byte[] request = new byte[BYTES];
    while (in.readNBytes(request, 0, BYTES) == BYTES) {
      out.writeByte(1);
    }
  }
}
