package dev.keelson.acceptance.golden;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * A server for one etcdctl, which gets as many answers as there are, one for each connection, and counts the requests.
 * After each answer it closes the connection, and after the last one the port.
 */
final class BrokenServer implements AutoCloseable {
  private static final int PREFACE_BYTES = 24;
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int SETTINGS = 4;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;
  private static final Pattern PATH = Pattern.compile("/etcdserverpb\\.\\w+/\\w+");

  /** The headers of each answer of gRPC: status 200, and the type. */
  static final byte[] BEGIN = headers(false, "content-type", "application/grpc");
  static final byte[] GOOD = join(BEGIN, data(0, 0, 0, 0, 0), headers(true, "grpc-status", "0"));

  private final ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final List<byte[]> answers;
  private final AtomicInteger requests = new AtomicInteger();
  private final List<String> request = new CopyOnWriteArrayList<>();
  private final Thread thread;

  BrokenServer(List<byte[]> answers) throws IOException {
    this.answers = List.copyOf(answers);
    thread = Thread.ofPlatform().daemon().name("broken server").start(this::serve);
  }

  String address() {
    return "127.0.0.1:" + port.getLocalPort();
  }

  /** How many requests came until it was closed. */
  int requests() {
    return requests.get();
  }

  /** The path of each request, and its message in hexadecimal. */
  String request() {
    return String.join(" ", request);
  }

  private void serve() {
    try (port) {
      for (var answer : answers) {
        int before = requests.get();
        while (requests.get() == before) { // a connection without a request is none
          try (var client = port.accept()) {
            answer(client, answer);
          } catch (IOException _) {
            if (port.isClosed()) {
              return;
            }
          }
        }
      }
    } catch (IOException closed) {
      // The test has what it wanted.
      return;
    }
  }

  private void answer(Socket client, byte[] answer) throws IOException {
    var in = new DataInputStream(client.getInputStream());
    var out = client.getOutputStream();
    out.write(frame(SETTINGS, 0, 0));
    in.skipNBytes(PREFACE_BYTES);
    for (int type = -1, flags = 0; type != DATA || (flags & END_STREAM) == 0;) {
      int head = in.read();
      if (head < 0) {
        return;
      }
      int length = head << 16 | in.readUnsignedShort();
      type = in.read();
      flags = in.read();
      in.skipNBytes(4);
      var payload = in.readNBytes(length);
      if (type == HEADERS) {
        PATH.matcher(new String(payload, StandardCharsets.ISO_8859_1)).results()
            .forEach(path -> request.add(path.group()));
      } else if (type == DATA) {
        request.add(HexFormat.of().formatHex(payload));
      }
    }
    requests.incrementAndGet();
    out.write(answer);
    client.shutdownOutput();
    in.readAllBytes();
  }

  static byte[] headers(boolean last, String name, String value) {
    var block = new ByteArrayOutputStream();
    block.write(0x88); // :status 200
    for (var text : List.of("\0" + (char) name.length() + name, (char) value.length() + value)) {
      block.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }
    return frame(HEADERS, END_HEADERS | (last ? END_STREAM : 0), 1, octets(block));
  }

  static byte[] data(int... octets) {
    return frame(DATA, 0, 1, octets);
  }

  static byte[] frame(int type, int flags, int stream, int... octets) {
    var frame = new ByteArrayOutputStream();
    for (int octet : new int[] {0, octets.length >> 8, octets.length, type, flags, 0, 0, 0, stream}) {
      frame.write(octet);
    }
    for (int octet : octets) {
      frame.write(octet);
    }
    return frame.toByteArray();
  }

  static byte[] join(byte[]... parts) {
    var whole = new ByteArrayOutputStream();
    for (var part : parts) {
      whole.writeBytes(part);
    }
    return whole.toByteArray();
  }

  private static int[] octets(ByteArrayOutputStream bytes) {
    var octets = new int[bytes.size()];
    var signed = bytes.toByteArray();
    for (int i = 0; i < octets.length; i++) {
      octets[i] = signed[i] & 0xff;
    }
    return octets;
  }

  @Override
  public void close() throws IOException {
    port.close();
    try {
      thread.join();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException("interrupted while a server ends", interrupted);
    }
  }
}
