package dev.keelson.serving.lifecycle;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/** Sends messages to systemd as sd_notify(3) does. Java has no datagram sockets in the Unix domain. */
public final class NotifySocket {
  private static final int AF_UNIX = 1; // AF_UNIX, SOCK_DGRAM
  private static final int SOCK_DGRAM = 2;
  private static final int FAMILY_BYTES = 2;

  private NotifySocket() {}

  /** Returns whether the message was sent. A socket whose name begins with @ is in the abstract namespace. */
  public static boolean send(String socket, String message) {
    byte[] name = socket.getBytes(StandardCharsets.UTF_8);
    if (name[0] == '@') {
      name[0] = 0;
    }
    byte[] text = message.getBytes(StandardCharsets.UTF_8);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(FAMILY_BYTES + name.length + 1L);
      address.set(ValueLayout.JAVA_SHORT_UNALIGNED, 0, (short) AF_UNIX);
      MemorySegment.copy(name, 0, address, ValueLayout.JAVA_BYTE, FAMILY_BYTES, name.length);
      var ints = FunctionDescriptor.of(
          ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
      int fd = (int) function("socket", ints).invoke(AF_UNIX, SOCK_DGRAM, 0);
      long sent = (long) function("sendto", FunctionDescriptor.of(ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT,
              ValueLayout.ADDRESS, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS,
              ValueLayout.JAVA_INT))
          .invoke(fd, arena.allocateFrom(ValueLayout.JAVA_BYTE, text), (long) text.length, 0, address,
              FAMILY_BYTES + name.length);
      Object _ = function("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT)).invoke(fd);
      return sent == text.length;
    } catch (Throwable unsupported) { // whatever a method handle throws
      return false;
    }
  }

  @SuppressWarnings("restricted") // the launcher allows it
  private static MethodHandle function(String name, FunctionDescriptor descriptor) {
    return Linker.nativeLinker().downcallHandle(Linker.nativeLinker().defaultLookup().findOrThrow(name), descriptor);
  }
}
