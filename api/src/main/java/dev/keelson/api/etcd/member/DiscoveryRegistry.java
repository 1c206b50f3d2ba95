package dev.keelson.api.etcd.member;

import java.io.IOException;
import java.util.List;

/**
 * The keys of another etcd under which new members register. Calls block. An {@link IOException} means that the other
 * etcd does not answer now; what it refuses for good is a {@link Refusal}.
 */
interface DiscoveryRegistry {
  int KEY_NOT_FOUND = 100;
  int KEY_EXISTS = 105;

  /** The last part of a key, and its value. */
  record Entry(String name, String value, long createdIndex) {}

  /**
   * What a directory contains.
   *
   * @param entries without hidden ones, in the order in which they were created
   * @param index of the last change that is included
   */
  record Listing(List<Entry> entries, long index) {}

  /** The etcd answers with an error, in etcd's words. */
  final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;
    private final int code;

    Refusal(int code, String text) {
      super(text);
      this.code = code;
    }

    int code() {
      return code;
    }
  }

  /** Where the keys are, for messages. */
  String location();

  /** What names a new cluster, for messages: {@code URL} or {@code token}. */
  String identifier();

  /** Fails with {@link #KEY_NOT_FOUND} if the key does not exist. */
  String read(String key) throws IOException, Refusal;

  /** Registers a member. May fail with {@link #KEY_EXISTS}. */
  void create(String key, String value) throws IOException, Refusal;

  Listing list() throws IOException, Refusal;

  /** Returns when a member has registered after {@code index} (0: from now on), or after a while. */
  void awaitChange(long index) throws IOException, Refusal;
}
