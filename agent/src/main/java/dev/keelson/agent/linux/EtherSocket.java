package dev.keelson.agent.linux;

import java.io.IOException;
import jnr.ffi.LastError;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Pointer;
import jnr.ffi.Runtime;
import jnr.ffi.annotations.In;
import jnr.ffi.types.ssize_t;

/** Sends raw Ethernet frames from a device in the network namespace of the calling thread. */
public final class EtherSocket {
  private static final int AF_PACKET = 17;
  private static final int SOCK_RAW = 3;
  private static final int SOCK_CLOEXEC = 02000000;

  /** {@code struct sockaddr_ll}: everything else is in the frame. */
  private static final int ADDRESS_BYTES = 20;
  private static final int ADDRESS_DEVICE = 4;

  private EtherSocket() {}

  /** What is used of the C library. */
  public interface Sockets {
    int socket(int family, int type, int protocol);

    @ssize_t
    long sendto(int file, @In byte[] frame, @ssize_t long bytes, int flags, @In Pointer address, int addressBytes);

    int close(int file);
  }

  /** Loaded when it is first needed. */
  private static final class Library {
    static final Sockets SOCKETS = LibraryLoader.create(Sockets.class).load("c");
    static final Runtime RUNTIME = Runtime.getRuntime(SOCKETS);
  }

  /** Loads the C library now, for callers whose first frame is urgent: on a busy machine, loading takes seconds. */
  public static void load() {
    int _ = LastError.getLastError(Library.RUNTIME);
  }

  /**
   * Sends one.
   *
   * @param device its number, as {@code ip link} shows it
   */
  public static void send(int device, byte[] frame) throws IOException {
    int file = Library.SOCKETS.socket(AF_PACKET, SOCK_RAW | SOCK_CLOEXEC, 0);
    if (file < 0) {
      throw new LinuxFailure("cannot open a raw Ethernet socket", LastError.getLastError(Library.RUNTIME));
    }
    try {
      var address = Library.RUNTIME.getMemoryManager().allocateDirect(ADDRESS_BYTES, true);
      address.putShort(0, (short) AF_PACKET);
      address.putInt(ADDRESS_DEVICE, device);
      if (Library.SOCKETS.sendto(file, frame, frame.length, 0, address, ADDRESS_BYTES) < 0) {
        throw new LinuxFailure("cannot send an Ethernet frame on the interface with index " + device,
            LastError.getLastError(Library.RUNTIME));
      }
    } finally {
      int _ = Library.SOCKETS.close(file);
    }
  }
}
