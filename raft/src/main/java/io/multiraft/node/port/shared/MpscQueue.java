package io.multiraft.node.port.shared;

import java.util.concurrent.atomic.AtomicReference;

/**
 * A queue that any thread fills and one thread empties. It is linked through its elements and
 * allocates nothing, so an element must not be added while it is in a queue.
 */
public final class MpscQueue<T extends MpscQueue.Node<T>> {
  /** An element. */
  public abstract static class Node<T> {
    private T next;
  }

  /** Elements that the consumer has not taken yet, the last one first. */
  private final AtomicReference<T> added = new AtomicReference<>();

  /** Elements that the consumer has taken, in their order. */
  private T first;

  /** Adds an element at the end. Any thread. */
  public void add(T element) {
    T before;
    do {
      before = added.get();
      link(element, before);
    } while (!added.compareAndSet(before, element));
  }

  public boolean isEmpty() {
    return first == null && added.get() == null;
  }

  /** Removes and returns the first element, null if there is none. */
  public T poll() {
    if (first == null && added.get() != null) {
      take();
    }
    T element = first;
    if (element != null) {
      first = link(element, null);
    }
    return element;
  }

  private void take() {
    T reversed = null;
    for (T element = added.getAndSet(null); element != null; ) {
      T earlier = link(element, reversed);
      reversed = element;
      element = earlier;
    }
    first = reversed;
  }

  /** Returns the element that it was linked to before. */
  private T link(Node<T> element, T next) {
    T was = element.next;
    element.next = next;
    return was;
  }
}
