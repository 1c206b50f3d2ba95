package dev.keelson.api.etcd.member;

import java.io.IOException;
import java.util.List;

/**
 * The keys of another etcd under which new members register. Calls block. An {@link IOException} means that the other
 * etcd is unavailable for now, and a {@link Refusal} is a permanent error.
 */
interface DiscoveryRegistry {
  int KEY_NOT_FOUND = 100;
  int KEY_EXISTS = 105;

  /** The last part of a key, and its value. */
  record Entry(String name, String value, long createdIndex) {}

  /**
   * The content of a directory.
   *
   * @param entries the entries that are not hidden, in creation order
   * @param index the index of the last included change
   */
  record Listing(List<Entry> entries, long index) {}

  /** An error response of the other etcd, with its message. */
  final class Refusal extends Exception {
    private final int code;

    Refusal(int code, String text) {
      super(text);
      this.code = code;
    }

    int code() {
      return code;
    }
  }

  /** Returns where the keys are, for messages. */
  String location();

  /** Returns the word for a cluster's identifier in messages: {@code URL} or {@code token}. */
  String identifier();

  /** Fails with {@link #KEY_NOT_FOUND} if the key does not exist. */
  String read(String key) throws IOException, Refusal;

  /** Registers a member. May fail with {@link #KEY_EXISTS}. */
  void create(String key, String value) throws IOException, Refusal;

  Listing list() throws IOException, Refusal;

  /** Returns when a member has registered after {@code index} (0: from now on), or after a while. */
  void awaitChange(long index) throws IOException, Refusal;
}
