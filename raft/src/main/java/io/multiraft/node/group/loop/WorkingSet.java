package io.multiraft.node.group.loop;

import io.multiraft.node.raft.core.Prefetched;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The objects of a group that every write uses. With a thousand busy groups, none of them is in the
 * processor's caches when the group's slice begins. Code that follows references waits for each in
 * turn; from an array the processor loads many at once.
 */
final class WorkingSet {
  private static final ClassValue<List<Field>> MARKED =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          List<Field> marked =
              Arrays.stream(type.getDeclaredFields())
                  .filter(field -> field.isAnnotationPresent(Prefetched.class))
                  .toList();
          marked.forEach(field -> field.setAccessible(true));
          return marked;
        }
      };

  private WorkingSet() {}

  /**
   * Returns the group and what {@link Prefetched} fields lead to. Elements of a list count if they
   * have such fields themselves.
   */
  static Object[] of(Object group) {
    List<Object> found = new ArrayList<>(List.of(group));
    for (int i = 0; i < found.size(); i++) {
      Object owner = found.get(i);
      if (owner instanceof List<?> list) {
        for (Object element : list) {
          if (!MARKED.get(element.getClass()).isEmpty()) {
            add(element, found);
          }
        }
      } else {
        for (Field field : MARKED.get(owner.getClass())) {
          add(valueOf(field, owner), found);
        }
      }
    }
    return found.toArray();
  }

  @SuppressWarnings("ReferenceEquality") // equal objects are still in two places
  private static void add(Object object, List<Object> found) {
    for (int i = 0; i < found.size(); i++) {
      if (found.get(i) == object) {
        return;
      }
    }
    if (object != null) {
      found.add(object);
    }
  }

  private static Object valueOf(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Reads the header of each object, since Java has no instruction to prefetch. */
  static void prefetch(Object[] objects) {
    for (Object object : objects) {
      if (object.getClass() == WorkingSet.class) { // never, but the compiler must look
        throw new AssertionError();
      }
    }
  }
}
