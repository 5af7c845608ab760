package io.multiraft.node;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Dependency rules between packages. */
class ArchitectureTest {
  private static final String ROOT = "io.multiraft.node.";

  private static final JavaClasses NODE =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.multiraft");

  /** Packages of java.base without threads, clocks or I/O. */
  private static final Set<String> PURE_PACKAGES =
      Set.of(
          "java.lang",
          "java.lang.annotation",
          "java.lang.invoke",
          "java.lang.runtime",
          "java.util",
          "java.util.function",
          "java.util.stream",
          "java.util.random",
          "java.nio",
          "java.nio.charset",
          "java.time");

  /** A pure function. */
  private static final String CHECKSUM = "java.util.zip.CRC32";

  /** Classes in these packages that are not pure or not deterministic. */
  private static final Set<String> IMPURE_CLASSES =
      Set.of(
          "java.lang.Thread",
          "java.lang.ThreadLocal",
          "java.lang.Runtime",
          "java.lang.Process",
          "java.lang.ProcessBuilder",
          "java.nio.MappedByteBuffer",
          "java.time.Clock",
          "java.time.Instant",
          "java.time.LocalDateTime",
          "java.util.Date",
          "java.util.Random",
          "java.util.SplittableRandom",
          "java.util.Timer");

  @Test
  void raftCoreHasNoIo() {
    classes()
        .that()
        .resideInAPackage(ROOT + "raft..")
        .should()
        .onlyDependOnClassesThat(
            new DescribedPredicate<>("are the core's own or pure parts of java.base") {
              @Override
              public boolean test(JavaClass used) {
                JavaClass type = used.getBaseComponentType();
                return type.isPrimitive()
                    || type.getPackageName().startsWith(ROOT + "raft")
                    || type.getName().equals(CHECKSUM)
                    || (PURE_PACKAGES.contains(type.getPackageName())
                        && !IMPURE_CLASSES.contains(type.getName()));
              }
            })
        .check(NODE);
  }

  /** The rest of {@code System} is clocks, properties and streams. */
  @Test
  void raftCoreUsesSystemOnlyToCopyArrays() {
    noClasses()
        .that()
        .resideInAPackage(ROOT + "raft..")
        .should()
        .accessTargetWhere(targetOwner(type(System.class)).and(not(target(name("arraycopy")))))
        .check(NODE);
  }

  @Test
  void wireAndLogDependOnlyOnRaftRecords() {
    packageKnowsNone("wire", "raft.core", "log", "port", "group", "runtime").check(NODE);
    packageKnowsNone("log", "wire", "port", "group", "runtime").check(NODE);
  }

  @Test
  void portDoesNotDependOnGroups() {
    packageKnowsNone("port", "raft.core", "log", "group", "runtime").check(NODE);
  }

  @Test
  void groupsDoNotDependOnServices() {
    packageKnowsNone("group", "runtime").check(NODE);
  }

  @Test
  void keyValueStoreDependsOnlyOnPublicApi() {
    packageKnowsNone(
            "kv", "raft", "log", "wire", "port", "group", "runtime", "etcd", "admin", "process")
        .check(NODE);
  }

  @Test
  void nodeDoesNotDependOnKubernetes() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.fabric8..", "io.javaoperatorsdk..", "io.multiraft.operator..")
        .check(NODE);
  }

  /** The NuRaft test peer must be an independent implementation of the protocol. */
  @Test
  void nuRaftTestPeerSharesNoCodeWithNode() {
    classes()
        .that()
        .resideInAPackage("io.multiraft.nuraft..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "io.multiraft.nuraft..",
            "java..",
            "javax.net.ssl..",
            "com.fasterxml.jackson..",
            "org.junit..",
            "org.assertj..",
            "org.awaitility..")
        .check(new ClassFileImporter().importPackages("io.multiraft.nuraft"));
  }

  /** Each layer of the log and of the etcd services may use only the layers below it. */
  @Test
  void packageLayersHaveNoCycles() {
    packageKnowsNone("log.file", "log.record", "log.segment", "log.snapshot").check(NODE);
    packageKnowsNone("log.record", "log.segment", "log.snapshot").check(NODE);
    packageKnowsNone("log.snapshot", "log.record", "log.segment").check(NODE);
    packageKnowsNone("etcd.transport", "etcd.forward").check(NODE);
    noClasses()
        .that()
        .resideInAnyPackage(ROOT + "log.*..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(ROOT + "log")
        .check(NODE);
    noClasses()
        .that()
        .resideInAnyPackage(ROOT + "etcd.*..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(ROOT + "etcd")
        .check(NODE);
  }

  /** Each package of the groups knows those before it only; all may know what callers see. */
  @Test
  void packagesOfTheGroupsHaveOneDirection() {
    List<String> order =
        Stream.of("loop", "storage", "apply", "snapshot", "quiesce", "nuraft", "replica", "manager")
            .map("group."::concat)
            .toList();
    for (int i = 0; i < order.size() - 1; i++) {
      String[] after = order.subList(i + 1, order.size()).toArray(String[]::new);
      packageKnowsNone(order.get(i), after).check(NODE);
    }
    noClasses()
        .that()
        .resideInAPackage(ROOT + "group")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(ROOT + "group.*..")
        .check(NODE);
  }

  private static ArchRule packageKnowsNone(String user, String... used) {
    String[] packages = new String[used.length];
    for (int i = 0; i < used.length; i++) {
      packages[i] = ROOT + used[i] + "..";
    }
    return noClasses()
        .that()
        .resideInAPackage(ROOT + user + "..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(packages)
        .allowEmptyShould(true);
  }
}
