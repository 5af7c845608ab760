package io.multiraft.node.simulation;

/** The seeds in which clients now and then start more than a leader appends at once. */
public final class Bursts {
  /** One seed in so many is such a one. Prime, so that they have all other traits of seeds. */
  static final int EVERY = 31;

  private Bursts() {}

  /** What is wrong in the seed with this number among them, null if nothing is. */
  public static String violation(long number) {
    return Simulate.violation(number * EVERY - 1);
  }
}
