package dev.keelson.agent.volume.backup;

import java.io.IOException;
import java.util.regex.Pattern;

/** Explains restic's failures. Before 0.17 its exit codes do not tell them apart. */
final class ResticErrors {
  /** The exit code of a backup that has saved a snapshot without some files. */
  static final int INCOMPLETE = 3;

  private static final Pattern CORRUPT = Pattern.compile("ciphertext verification failed|wrong data returned");

  /** A failure without a known cause outside the repository, which may therefore be damaged. */
  static final class Unexplained extends IOException {
    /** The line of restic's output that reports corrupt data; empty if there is none. */
    final String corruption;

    private Unexplained(String message, ProcessResult exit) {
      super(message);
      this.corruption = exit.errors().lines().filter(CORRUPT.asPredicate()).findFirst().map(ProcessResult::brief)
          .orElse("");
    }
  }

  private ResticErrors() {}

  static boolean isLocked(ProcessResult exit) {
    return exit.code() != 0 && exit.code() != INCOMPLETE && exit.mentions("already locked");
  }

  /** Whether the bucket has responded that it has no such repository. */
  static boolean isAbsent(ProcessResult exit) {
    return exit.mentions("key does not exist", "repository does not exist", "<config/> does not exist")
        && !exit.mentions("bucket does not exist");
  }

  /** Returns the message for a missing repository of which the catalog has snapshots. */
  static String vanished(String repository, String volume) {
    return "the repository " + repository + " has vanished; mount its disk or bring it back, or start over by deleting"
        + " what is left of it and the ConfigMap kube-system/keelson-volume-" + volume;
  }

  static IOException unreachable(String repository, String cause) {
    return new IOException(
        "cannot reach " + repository + " (" + cause + "); check --backup-s3-endpoint and the node's network");
  }

  static IOException explain(ProcessResult exit, String repository) {
    var cause = ProcessResult.brief(exit.errors().lines().filter(line -> line.contains("Fatal:")).findFirst()
        .filter(line -> !line.contains("There were")).orElse(exit.errors()));
    if (exit.code() == INCOMPLETE) {
      return new IOException("restic could not read the whole volume (" + cause + "); repair or delete those files");
    }
    if (exit.mentions("wrong password")) {
      return new IOException("wrong password for " + repository
          + "; restore the Secret kube-system/keelson-volume-backups that it was created with, or use another"
          + " --backup-volumes-repository");
    }
    if (isLocked(exit)) {
      return new IOException("another restic has locked " + repository
          + "; wait until it has finished, or run \"restic unlock --remove-all\" if it is gone");
    }
    if (exit.mentions("no space left", "quota exceeded")) {
      return new IOException("a disk is full (" + cause + "); free some space and try again");
    }
    if (exit.mentions("bucket does not exist")) {
      return new IOException("the bucket of " + repository + " does not exist; create it");
    }
    if (exit.mentions("502 bad gateway")) {
      return new IOException("a server cannot use " + repository + " for this node; see the servers' logs");
    }
    if (exit.mentions("access denied", "access key", "signature", "forbidden")) {
      return new IOException("access to " + repository + " was denied; check the S3 credentials and their permissions");
    }
    if (exit.mentions("x509:")) {
      return new IOException(
          "cannot verify the certificate of " + repository + " (" + cause + "); set --backup-s3-ca-file");
    }
    if (exit.mentions("dial tcp", "i/o timeout", "connection reset")) {
      return unreachable(repository, cause);
    }
    return new Unexplained("restic exited with code " + exit.code() + " (" + cause + "); check " + repository
        + " with restic 0.14 or later, and try again", exit);
  }
}
