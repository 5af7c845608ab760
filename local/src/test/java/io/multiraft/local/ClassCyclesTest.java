package io.multiraft.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Classes that all refer to each other have to be read together, so there must be few of them. A
 * nested class counts as part of the one around it.
 */
class ClassCyclesTest {
  private static final int MAX_CLASSES_IN_A_CYCLE = 7;

  private final Map<JavaClass, Set<JavaClass>> uses = new HashMap<>();
  private final Map<JavaClass, Set<JavaClass>> usedBy = new HashMap<>();

  @Test
  void fewClassesReferToEachOtherInACircle() {
    new ClassFileImporter()
        .withImportOption(new ImportOption.DoNotIncludeTests())
        .withImportOption(location -> !location.contains("-tests.jar"))
        .importPackages("io.multiraft")
        .forEach(this::add);
    assertThat(uses.keySet())
        .extracting(JavaClass::getSimpleName)
        .contains("Replica", "EtcdServer", "GroupReconciler");
    Set<JavaClass> left = new HashSet<>(uses.keySet());
    while (!left.isEmpty()) {
      JavaClass start = left.iterator().next();
      Set<JavaClass> cycle = reached(start, uses);
      cycle.retainAll(reached(start, usedBy));
      Set<String> names = new TreeSet<>();
      cycle.forEach(each -> names.add(each.getName()));
      assertThat(names).hasSizeLessThanOrEqualTo(MAX_CLASSES_IN_A_CYCLE);
      left.removeAll(cycle);
    }
  }

  private void add(JavaClass type) {
    JavaClass user = outermost(type);
    uses.computeIfAbsent(user, same -> new HashSet<>());
    type.getDirectDependenciesFromSelf()
        .forEach(
            dependency -> {
              JavaClass used = outermost(dependency.getTargetClass().getBaseComponentType());
              if (used.getPackageName().startsWith("io.multiraft")) {
                uses.get(user).add(used);
                usedBy.computeIfAbsent(used, same -> new HashSet<>()).add(user);
              }
            });
  }

  private static JavaClass outermost(JavaClass type) {
    return type.getEnclosingClass().map(ClassCyclesTest::outermost).orElse(type);
  }

  /** The class itself and all that can be reached from it. */
  private static Set<JavaClass> reached(JavaClass from, Map<JavaClass, Set<JavaClass>> edges) {
    Set<JavaClass> reached = new HashSet<>(Set.of(from));
    Deque<JavaClass> open = new ArrayDeque<>(reached);
    while (!open.isEmpty()) {
      for (JavaClass next : edges.getOrDefault(open.remove(), Set.of())) {
        if (reached.add(next)) {
          open.add(next);
        }
      }
    }
    return reached;
  }
}
