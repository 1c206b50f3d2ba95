package dev.keelson.api.etcd.member;

/** The data directory or the cluster configuration is unusable. The message is one sentence, with the remedy. */
public final class DirectoryException extends Exception {
  public DirectoryException(String message) {
    super(message);
  }
}
