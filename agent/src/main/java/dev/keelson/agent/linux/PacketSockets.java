package dev.keelson.agent.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import jnr.ffi.LastError;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Runtime;
import jnr.ffi.annotations.In;
import jnr.ffi.annotations.Out;
import jnr.ffi.types.size_t;
import jnr.ffi.types.ssize_t;

/** The C library's functions for raw Ethernet sockets. The library is loaded with this class. */
public final class PacketSockets {
  static final Functions LIBC = LibraryLoader.create(Functions.class).load("c");
  static final Runtime RUNTIME = Runtime.getRuntime(LIBC);

  private static final int AF_PACKET = 17;
  private static final int SOCK_RAW_CLOEXEC = 3 | 02000000;
  private static final int SOCKADDR_LL_BYTES = 20;

  /** Public for the code that JNR generates. */
  public interface Functions {
    int socket(int family, int type, int protocol);

    int setsockopt(int file, int level, int option, @In byte[] value, int bytes);

    int bind(int file, @In byte[] address, int bytes);

    @ssize_t
    long send(int file, @In byte[] frame, @size_t long bytes, int flags);

    @ssize_t
    long sendto(int file, @In byte[] frame, @size_t long bytes, int flags, @In byte[] address, int addressBytes);

    @ssize_t
    long recv(int file, @Out byte[] frame, @size_t long bytes, int flags);

    int close(int file);
  }

  private PacketSockets() {}

  /** Opens a socket in the network namespace of the calling thread. It receives nothing until it is bound. */
  static int open(int flags) throws IOException {
    int file = LIBC.socket(AF_PACKET, SOCK_RAW_CLOEXEC | flags, 0);
    check(file, "cannot open a raw Ethernet socket");
    return file;
  }

  /** Builds a {@code struct sockaddr_ll}. */
  static byte[] address(int device, short protocol) {
    return struct(SOCKADDR_LL_BYTES).putShort((short) AF_PACKET).putInt(4, device)
        .order(ByteOrder.BIG_ENDIAN).putShort(protocol).array();
  }

  static ByteBuffer struct(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
  }

  static void check(long result, String what) throws IOException {
    if (result < 0) {
      throw new LinuxFailure(what, LastError.getLastError(RUNTIME));
    }
  }
}
