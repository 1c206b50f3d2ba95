package dev.keelson.raft.wire;

import java.nio.ByteBuffer;

/** The content of a frame, which writes itself directly into the buffer of a connection. */
public interface Payload {
  int size();

  /** Writes exactly {@link #size} bytes. */
  void writeTo(ByteBuffer target);

  static Payload of(byte[] bytes) {
    return new Payload() {
      @Override
      public int size() {
        return bytes.length;
      }

      @Override
      public void writeTo(ByteBuffer target) {
        target.put(bytes);
      }
    };
  }
}
