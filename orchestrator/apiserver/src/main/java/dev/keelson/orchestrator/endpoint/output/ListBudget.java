package dev.keelson.orchestrator.endpoint.output;

import dev.keelson.orchestrator.status.Refusals;

/** Limits one list that is built in memory, which could otherwise exhaust the heap and end the server. */
final class ListBudget {
  /** Trees and the encoded response together take several times the size of the objects' JSON. */
  private static final int HEAP_SHARE = 10;

  private final long bytesMax;
  private long bytes;

  ListBudget(long heapBytes) {
    bytesMax = heapBytes / HEAP_SHARE;
  }

  /** Counts one more object, and refuses the request if that is too much. */
  void spend(int jsonBytes) {
    bytes += jsonBytes;
    if (bytes > bytesMax) {
      throw Refusals.tooLarge(("the objects of this list have more than %d MiB, which is the limit in this format;"
          + " read it in pages with the parameter limit, or select fewer objects").formatted(bytesMax >> 20));
    }
  }
}
