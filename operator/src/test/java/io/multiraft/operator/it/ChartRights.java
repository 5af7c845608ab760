package io.multiraft.operator.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.api.model.rbac.SubjectBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** A ServiceAccount with exactly the rights that the chart gives the operator. */
final class ChartRights {
  private static final Path TEMPLATES = Path.of("../charts/multiraft/templates");
  private static final String NAME = "operator";
  private static final String HEAD =
      "apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nrules:\n";

  private ChartRights() {}

  /**
   * Makes the account in a namespace; returns its token.
   *
   * @param watched where the operator works
   */
  static String grant(KubernetesClient admin, String namespace, Collection<String> watched)
      throws IOException {
    admin
        .resource(
            new ServiceAccountBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(NAME)
                .endMetadata()
                .build())
        .create();
    for (String one : watched) {
      grantIn(admin, namespace, one);
    }
    return token(admin, namespace);
  }

  /** Lets the account of a namespace work in one namespace. */
  static void grantIn(KubernetesClient admin, String namespace, String watched) throws IOException {
    List<PolicyRule> rules =
        new ArrayList<>(rules(admin, "_helpers.tpl", "{{- define \"multiraft.rules\" -}}"));
    rules.addAll(rules(admin, "_helpers.tpl", "{{- define \"multiraft.secretRules\" -}}"));
    if (watched.equals(namespace)) {
      rules.addAll(rules(admin, "rbac.yaml", "-leader-election\n"));
    }
    bind(admin, watched, rules, account(namespace));
  }

  /** Another token of the same account; the API server tells calls with one from the others. */
  static String token(KubernetesClient admin, String namespace) {
    return admin
        .serviceAccounts()
        .inNamespace(namespace)
        .withName(NAME)
        .tokenRequest(new TokenRequestBuilder().withNewSpec().endSpec().build())
        .getStatus()
        .getToken();
  }

  private static Subject account(String namespace) {
    return new SubjectBuilder()
        .withKind("ServiceAccount")
        .withName(NAME)
        .withNamespace(namespace)
        .build();
  }

  private static void bind(
      KubernetesClient admin, String namespace, List<PolicyRule> rules, Subject account) {
    Role role =
        new RoleBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName(NAME)
            .endMetadata()
            .withRules(rules)
            .build();
    admin.resource(role).create();
    admin
        .resource(
            new RoleBindingBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(NAME)
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "Role", NAME)
                .withSubjects(account)
                .build())
        .create();
  }

  /** What the chart's {@code rbac.readNodes} adds to the account of a namespace. */
  static void grantNodes(KubernetesClient admin, String namespace) throws IOException {
    grantEverywhere(admin, namespace, "-nodes");
  }

  /** What the chart adds where all namespaces are looked after. */
  static void grantVolumes(KubernetesClient admin, String namespace) throws IOException {
    grantEverywhere(admin, namespace, "-volumes");
  }

  private static void grantEverywhere(KubernetesClient admin, String namespace, String which)
      throws IOException {
    String name = namespace + which;
    ClusterRole role = new ClusterRole();
    role.setMetadata(new ObjectMetaBuilder().withName(name).build());
    role.setRules(rules(admin, "rbac.yaml", which + "\n"));
    admin.resource(role).create();
    admin
        .resource(
            new ClusterRoleBindingBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", name)
                .withSubjects(account(namespace))
                .build())
        .create();
  }

  /** The rules behind a text in a template; they have no variables. */
  private static List<PolicyRule> rules(KubernetesClient client, String template, String behind)
      throws IOException {
    String text = Files.readString(TEMPLATES.resolve(template));
    int from = text.indexOf(behind);
    assertThat(from).as("%s has %s", template, behind).isNotNegative();
    String rules = text.substring(from + behind.length()).split("(?m)^(---|\\{\\{- end)", 2)[0];
    return client
        .getKubernetesSerialization()
        .unmarshal(HEAD + rules.replaceFirst("(?s)^.*\nrules:\n", ""), Role.class)
        .getRules();
  }
}
