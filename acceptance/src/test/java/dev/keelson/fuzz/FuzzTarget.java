package dev.keelson.fuzz;

import java.util.List;

/** Passes inputs to a parser. */
interface FuzzTarget {
  /** Returns if the parser accepts the input or rejects it with its own error. Any exception is a finding. */
  void check(byte[] input) throws Exception;

  /** Valid inputs that are easier to compute than to write into the target's file of samples. */
  default List<byte[]> samples() throws Exception {
    return List.of();
  }

  /** What one check may allocate whatever the input's size. */
  default long baseBytesMax() {
    return 4 << 20;
  }
}
