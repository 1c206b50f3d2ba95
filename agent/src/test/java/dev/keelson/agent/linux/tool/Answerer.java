package dev.keelson.agent.linux.tool;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Tells everybody who asks, by TCP or UDP, its own name and the address from which the question came. */
public final class Answerer implements AutoCloseable {
  private static final int PATIENCE_MILLIS = 20_000;
  private static final int MOMENT_MILLIS = 300;
  private static final Duration CHANGE_MAX = Duration.ofMinutes(2);

  private final String name;
  private final ServerSocket connections;
  private final DatagramSocket datagrams;

  private Answerer(String name, ServerSocket connections, DatagramSocket datagrams) {
    this.name = name;
    this.connections = connections;
    this.datagrams = datagrams;
  }

  public static Answerer start(Space space, String name, int port) throws IOException {
    return start(space, name, new InetSocketAddress(port));
  }

  public static Answerer start(Space space, String name, InetSocketAddress address) throws IOException {
    var answerer = new Answerer(name, space.inside(() -> new ServerSocket(address.getPort(), 0, address.getAddress())),
        space.inside(() -> new DatagramSocket(address)));
    Threads.startPlatform("answerer", answerer::answerConnections);
    Threads.startPlatform("answerer", answerer::answerDatagrams);
    return answerer;
  }

  private void answerConnections() {
    try {
      while (true) {
        try (var connection = connections.accept()) {
          connection.getOutputStream().write(answer(connection.getInetAddress()));
        }
      }
    } catch (IOException _) {
      // It is closed.
    }
  }

  private void answerDatagrams() {
    try {
      while (true) {
        var packet = new DatagramPacket(new byte[100], 100);
        datagrams.receive(packet);
        packet.setData(answer(packet.getAddress()));
        datagrams.send(packet);
      }
    } catch (IOException _) {
      // It is closed.
    }
  }

  private byte[] answer(InetAddress client) {
    return (name + " to " + client.getHostAddress()).getBytes(StandardCharsets.UTF_8);
  }

  /** What somebody answers who is asked by TCP, or {@code refused}. */
  public static String ask(Space from, String address, int port) throws IOException {
    return ask(from, address, port, PATIENCE_MILLIS);
  }

  /** The same where nobody is to answer: {@code silence} after a moment, so a slow machine changes nothing. */
  public static String askInVain(Space from, String address, int port) throws IOException {
    return ask(from, address, port, MOMENT_MILLIS);
  }

  /**
   * Asks while rules change, until the answer is this one, which may be {@code silence}. A connection that a change
   * catches half way may be refused, reset or never answered, so each try is a new one.
   */
  public static void awaitAnswer(String expected, Space from, String address, int port) {
    long end = System.nanoTime() + CHANGE_MAX.toNanos();
    String last;
    do {
      try (var connection = from.inside(() -> connected(address, port, MOMENT_MILLIS))) {
        last = readOrExplain(connection);
      } catch (IOException failed) {
        last = failed instanceof SocketTimeoutException ? "silence" : failed.toString();
      }
    } while (!last.equals(expected) && System.nanoTime() < end);
    assertEquals(expected, last, address + ":" + port);
  }

  /** An accepted connection is never {@code silence}, however slowly it is answered. */
  private static String readOrExplain(Socket connection) {
    try {
      connection.setSoTimeout(PATIENCE_MILLIS / 10);
      return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failed) {
      return "connected, then " + failed;
    }
  }

  private static String ask(Space from, String address, int port, int millis) throws IOException {
    try (var connection = from.inside(() -> connected(address, port, millis))) {
      return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (ConnectException refused) {
      return "refused";
    } catch (SocketTimeoutException nobody) {
      return "silence";
    }
  }

  private static Socket connected(String address, int port, int millis) throws IOException {
    var socket = new Socket();
    socket.connect(new InetSocketAddress(address, port), millis);
    return socket;
  }

  /** The same by UDP. */
  public static String askByDatagram(Space from, String address, int port) throws IOException {
    try (var socket = from.inside(() -> new DatagramSocket())) {
      socket.connect(new InetSocketAddress(address, port));
      return askByDatagram(socket);
    }
  }

  /** The same from a port that is connected already. */
  public static String askByDatagram(DatagramSocket socket) throws IOException {
    try {
      socket.setSoTimeout(PATIENCE_MILLIS);
      socket.send(new DatagramPacket(new byte[] {1}, 1));
      var packet = new DatagramPacket(new byte[100], 100);
      socket.receive(packet);
      return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
    } catch (SocketException refused) {
      return "refused";
    }
  }

  @Override
  public void close() throws IOException {
    connections.close();
    datagrams.close();
  }
}
