package dev.keelson.agent.linux;

import static dev.keelson.agent.linux.PacketSockets.LIBC;
import static dev.keelson.agent.linux.PacketSockets.check;
import static dev.keelson.agent.linux.PacketSockets.struct;

import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import jnr.ffi.Pointer;

/** A non-blocking raw socket on one Ethernet device that receives one kind of frames. Not thread-safe. */
public final class NeighbourSocket implements AutoCloseable {
  private static final int SOCK_NONBLOCK = 04000;
  private static final int SOL_SOCKET = 1;
  private static final int SO_ATTACH_FILTER = 26;
  private static final int SO_RCVBUFFORCE = 33;

  /** Enough for a reply for each address of a large pool. The kernel allocates only what is queued. */
  private static final int QUEUE_BYTES = 4 << 20;
  /** Longer frames are truncated. */
  private static final int FRAME_BYTES = 128;

  // Classic BPF: an instruction is an operation, the jumps if true and if false, and an operand.
  private static final int LOAD_BYTE = 0x30;
  private static final int JUMP_IF_EQUAL = 0x15;
  private static final int RETURN = 0x06;
  private static final int INSTRUCTION_BYTES = 8;
  /** A filter for ARP replies: the low byte of the operation is 2. */
  private static final int[][] ARP_REPLIES = {
      {LOAD_BYTE, 0, 0, 21}, {JUMP_IF_EQUAL, 0, 1, 2}, {RETURN, 0, 0, FRAME_BYTES}, {RETURN, 0, 0, 0}};
  /** A filter for neighbour advertisements: the next header is ICMPv6, and its type is 136. */
  private static final int[][] ADVERTISEMENTS = {
      {LOAD_BYTE, 0, 0, 20}, {JUMP_IF_EQUAL, 0, 3, 58}, {LOAD_BYTE, 0, 0, 54}, {JUMP_IF_EQUAL, 0, 1, 136},
      {RETURN, 0, 0, FRAME_BYTES}, {RETURN, 0, 0, 0}};

  private final int file;
  private final byte[] received = new byte[FRAME_BYTES];

  /** The kind of frames that a socket receives. */
  public enum Frames {
    ARP_REPLIES(0x0806),
    NEIGHBOUR_ADVERTISEMENTS(0x86dd),
    /** IEEE 802 leaves this EtherType to protocols that stay within one network. */
    EXPERIMENTAL(0x88b5);

    private final short etherType;

    Frames(int etherType) {
      this.etherType = (short) etherType;
    }

    public short etherType() {
      return etherType;
    }
  }

  private NeighbourSocket(int file) {
    this.file = file;
  }

  /** Opens a socket on the interface with the index {@code device}, in the calling thread's network namespace. */
  public static NeighbourSocket open(int device, Frames frames) throws IOException {
    int file = PacketSockets.open(SOCK_NONBLOCK);
    var socket = new NeighbourSocket(file);
    try {
      var size = struct(Integer.BYTES).putInt(QUEUE_BYTES).array();
      // Refused in a user namespace, where the default has to do.
      int _ = LIBC.setsockopt(file, SOL_SOCKET, SO_RCVBUFFORCE, size, size.length);
      socket.filter(switch (frames) {
        case ARP_REPLIES -> ARP_REPLIES;
        case NEIGHBOUR_ADVERTISEMENTS -> ADVERTISEMENTS;
        case EXPERIMENTAL -> new int[][] {{RETURN, 0, 0, FRAME_BYTES}};
      });
      var address = PacketSockets.address(device, frames.etherType());
      check(LIBC.bind(file, address, address.length), "cannot bind to the interface with index " + device);
      return socket;
    } catch (IOException failed) {
      socket.close();
      throw failed;
    }
  }

  private void filter(int[][] program) throws IOException {
    var code = ByteBuffer.allocate(program.length * INSTRUCTION_BYTES);
    code.order(ByteOrder.nativeOrder());
    for (var each : program) {
      code.putShort((short) each[0]).put((byte) each[1]).put((byte) each[2]).putInt(each[3]);
    }
    Pointer memory = PacketSockets.RUNTIME.getMemoryManager().allocateDirect(code.capacity());
    memory.put(0, code.array(), 0, code.capacity());
    var header = struct(2 * Long.BYTES).putShort((short) program.length).putLong(Long.BYTES, memory.address()).array();
    try {
      check(LIBC.setsockopt(file, SOL_SOCKET, SO_ATTACH_FILTER, header, header.length),
          "cannot attach a filter to a raw Ethernet socket");
    } finally {
      Reference.reachabilityFence(memory);
    }
  }

  public void send(byte[] frame) throws IOException {
    check(LIBC.send(file, frame, frame.length, 0), "cannot send an Ethernet frame");
  }

  /** Returns the next frame, if any. Also empty after an error, which the next {@link #send} reports if it lasts. */
  public Optional<byte[]> receive() {
    long bytes = LIBC.recv(file, received, received.length, 0);
    return bytes < 0 ? Optional.empty() : Optional.of(Arrays.copyOf(received, (int) bytes));
  }

  @Override
  public void close() {
    int _ = LIBC.close(file);
  }
}
