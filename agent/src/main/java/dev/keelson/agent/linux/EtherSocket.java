package dev.keelson.agent.linux;

import java.io.IOException;
import jnr.ffi.LastError;

/** Sends raw Ethernet frames from a device in the network namespace of the calling thread. */
public final class EtherSocket {
  private EtherSocket() {}

  /** Loads the C library now, for callers whose first frame is urgent: on a busy machine, loading takes seconds. */
  public static void load() {
    int _ = LastError.getLastError(PacketSockets.RUNTIME);
  }

  /** Sends one frame from the interface with the index {@code device}. */
  public static void send(int device, byte[] frame) throws IOException {
    int file = PacketSockets.open(0);
    try {
      var address = PacketSockets.address(device, (short) 0); // everything else is in the frame
      PacketSockets.check(PacketSockets.LIBC.sendto(file, frame, frame.length, 0, address, address.length),
          "cannot send an Ethernet frame on the interface with index " + device);
    } finally {
      int _ = PacketSockets.LIBC.close(file);
    }
  }
}
