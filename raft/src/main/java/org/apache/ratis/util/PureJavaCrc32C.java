package org.apache.ratis.util;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * The checksum of the Raft log's entries, computed by the processor's own instruction. Ratis' class of this name is a
 * loop over tables, which is slow until C2 has compiled it, and a start runs it over the whole log.
 */
public final class PureJavaCrc32C implements Checksum {
  private final CRC32C sum = new CRC32C();

  @Override
  public void update(int oneByte) {
    sum.update(oneByte);
  }

  @Override
  public void update(byte[] bytes, int offset, int length) {
    sum.update(bytes, offset, length);
  }

  @Override
  public void update(ByteBuffer bytes) {
    sum.update(bytes);
  }

  @Override
  public long getValue() {
    return sum.getValue();
  }

  @Override
  public void reset() {
    sum.reset();
  }
}
