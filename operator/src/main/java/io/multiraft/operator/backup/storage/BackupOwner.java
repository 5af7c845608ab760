package io.multiraft.operator.backup.storage;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.client.Config;
import io.multiraft.crds.RaftBackup;
import io.multiraft.operator.kubernetes.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;

/**
 * Who takes backups under a prefix of a bucket. Names of RaftBackups are unique in one Kubernetes
 * cluster only, and a bucket may serve several.
 *
 * @param kubernetes tells one Kubernetes cluster from another
 * @param raftBackup namespace and name
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record BackupOwner(String kubernetes, String raftBackup, String uid) {
  private static final int ID_BYTES = 16;

  BackupOwner {
    Objects.requireNonNull(kubernetes);
    Objects.requireNonNull(raftBackup);
    Objects.requireNonNull(uid);
  }

  static BackupOwner of(RaftBackup backup, Config kubernetes) throws IOException {
    return new BackupOwner(
        id(kubernetes),
        backup.getMetadata().getNamespace() + "/" + backup.getMetadata().getName(),
        backup.getMetadata().getUid());
  }

  /**
   * Each Kubernetes cluster has a certificate authority of its own, which every pod may read; the
   * uid of kube-system, which others take, needs rights that an operator of one namespace has not.
   */
  private static String id(Config kubernetes) throws IOException {
    String authority = kubernetes.getCaCertData();
    if (authority == null && kubernetes.getCaCertFile() != null) {
      authority = Files.readString(Path.of(kubernetes.getCaCertFile()));
    }
    String text = authority == null ? kubernetes.getMasterUrl() : authority.strip();
    byte[] hash = Sha256.create().digest(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash, 0, ID_BYTES);
  }

  /**
   * A RaftBackup that was made again goes on, and so does one whose cluster's authority changed.
   */
  boolean isSameAs(BackupOwner other) {
    return (sharesKubernetesWith(other) && raftBackup.equals(other.raftBackup))
        || uid.equals(other.uid);
  }

  boolean sharesKubernetesWith(BackupOwner other) {
    return kubernetes.equals(other.kubernetes);
  }
}
