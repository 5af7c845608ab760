package io.multiraft.operator.backup.storage;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.multiraft.crds.RaftBackup;
import io.multiraft.crds.S3Target;
import io.multiraft.operator.kubernetes.ObjectLookup;
import io.multiraft.operator.kubernetes.SecretStore;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;

/** Opens the storage that a RaftBackup names. */
public final class StorageFactory {
  private static final Logger log = LoggerFactory.getLogger(StorageFactory.class);

  private final KubernetesClient client;
  private final BackupSettings settings;

  /** The pod's own, never that of the machine under it, which is nobody's to give away. */
  private final AwsCredentialsProvider identity =
      AwsCredentialsProviderChain.builder()
          .addCredentialsProvider(WebIdentityTokenFileCredentialsProvider.create())
          .addCredentialsProvider(ContainerCredentialsProvider.create())
          .build();

  public StorageFactory(KubernetesClient client, BackupSettings settings) {
    this.client = client;
    this.settings = settings;
  }

  /** To be closed by the caller. */
  public BackupStorage open(RaftBackup backup) throws IOException {
    String namespace = backup.getMetadata().getNamespace();
    String name = backup.getMetadata().getName();
    S3Target s3 = backup.getSpec().s3();
    if (s3 == null) {
      return new VolumeStorage(
          settings
              .volume()
              .orElseThrow(
                  () ->
                      new BackupStorage.Unusable(
                          "the operator has no volume for backups; set the chart value backups.claimName, or"
                              + " spec.s3")),
          namespace,
          name);
    }
    checkEndpoint(s3.endpoint());
    String prefix = prefix(backup);
    return new S3Storage(
        s3,
        prefix,
        s3.secretName() == null ? identity(namespace, prefix) : keys(namespace, s3.secretName()),
        BackupOwner.of(backup, client.getConfiguration()),
        owner -> hasLeft(owner, backup),
        S3Storage.PART_BYTES,
        S3Storage.TIMEOUT);
  }

  private static String prefix(RaftBackup backup) {
    return Objects.requireNonNullElse(
        backup.getSpec().s3().prefix(),
        backup.getMetadata().getNamespace() + "/" + backup.getMetadata().getName());
  }

  /**
   * Whether an owner in the namespace of its successor has no schedule for the prefix any more. A
   * restore drill in another namespace must not take over when production is deleted.
   */
  private boolean hasLeft(BackupOwner owner, RaftBackup successor) {
    String namespace = successor.getMetadata().getNamespace();
    if (!owner.raftBackup().startsWith(namespace + "/")) {
      return false;
    }
    String name = owner.raftBackup().substring(namespace.length() + 1);
    return ObjectLookup.find(client, RaftBackup.class, namespace, name)
        .filter(found -> found.getSpec().schedule() != null && found.getSpec().s3() != null)
        .filter(found -> found.getSpec().s3().bucket().equals(successor.getSpec().s3().bucket()))
        .filter(found -> prefix(found).equals(prefix(successor)))
        .isEmpty();
  }

  private void checkEndpoint(String text) throws BackupStorage.Unusable {
    URI endpoint = URI.create(text);
    if (endpoint.getHost() == null || endpoint.getRawUserInfo() != null) {
      throw new BackupStorage.Unusable(
          "spec.s3.endpoint must be an http:// or https:// URL with a host name and without a"
              + " user");
    }
    if (!settings.allows(endpoint)) {
      throw new BackupStorage.Unusable(
          "the operator may not use this spec.s3.endpoint; the chart value backups.s3Endpoints"
              + " lists the allowed ones");
    }
  }

  /** All namespaces share it, so each keeps to its own part of a bucket. */
  private AwsCredentialsProvider identity(String namespace, String prefix)
      throws BackupStorage.Unusable {
    if (!settings.workloadIdentity()) {
      throw new BackupStorage.Unusable(
          "set spec.s3.secretName, or the chart value backups.workloadIdentity to use the"
              + " identity of the operator's pod");
    }
    if (!prefix.startsWith(namespace + "/")) {
      throw new BackupStorage.Unusable(
          "spec.s3.prefix must begin with '%s/' unless spec.s3.secretName is set"
              .formatted(namespace));
    }
    try {
      identity.resolveCredentials();
    } catch (SdkException e) {
      log.warn("No S3 credentials for the operator's pod: {}", e.getMessage());
      throw new BackupStorage.Unusable(
          "the operator's pod has no identity for the storage; set the chart value"
              + " serviceAccount.annotations, or spec.s3.secretName");
    }
    return identity;
  }

  private AwsCredentialsProvider keys(String namespace, String name) throws BackupStorage.Unusable {
    Secret secret =
        ObjectLookup.find(client, Secret.class, namespace, name)
            .orElseThrow(
                () -> new BackupStorage.Unusable("Secret %s does not exist".formatted(name)));
    return StaticCredentialsProvider.create(
        AwsBasicCredentials.create(key(secret, "accessKeyId"), key(secret, "secretAccessKey")));
  }

  private static String key(Secret secret, String key) throws BackupStorage.Unusable {
    byte[] content = SecretStore.bytes(secret, key);
    if (content.length == 0) {
      throw new BackupStorage.Unusable(
          "the Secret %s has no key %s".formatted(secret.getMetadata().getName(), key));
    }
    return SecretText.line(content)
        .orElseThrow(
            () ->
                new BackupStorage.Unusable(
                    "%s in the Secret %s is not one line of text"
                        .formatted(key, secret.getMetadata().getName())));
  }
}
