package dev.keelson.raft.ratis.rpc;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Stops Raft's messages in both directions while this member has stepped aside. Thread-safe. */
public final class AsideGate {
  /** Leaders of other releases compare this text. */
  private static final String REFUSAL = "this member has stepped aside";

  private volatile boolean closed;

  public void setClosed(boolean aside) {
    closed = aside;
  }

  void requireOpen() throws IOException {
    if (closed) {
      throw new IOException(REFUSAL);
    }
  }

  /** Whether a call has failed at the other member's gate. */
  static boolean isRefusal(@Nullable Throwable failure) {
    return failure != null && REFUSAL.equals(failure.getMessage());
  }
}
