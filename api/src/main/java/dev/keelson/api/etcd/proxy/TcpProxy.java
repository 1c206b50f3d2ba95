package dev.keelson.api.etcd.proxy;

import dev.keelson.base.worker.Threads;
import dev.keelson.serving.accept.Acceptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Accepts connections on the caller's thread, and forwards each to a member with one virtual thread per direction. */
final class TcpProxy implements AutoCloseable {
  /** Each connection needs two sockets; further clients wait in the system's queue. */
  private static final int CONNECTIONS_MAX = 10_000;

  private static final int BACKLOG = 1_024;

  private final ServerSocket serverSocket;
  private final MemberDialer members;

  private TcpProxy(ServerSocket serverSocket, MemberDialer members) {
    this.serverSocket = serverSocket;
    this.members = members;
  }

  static TcpProxy open(InetSocketAddress address, MemberDialer members) throws IOException {
    var serverSocket = new ServerSocket();
    try {
      serverSocket.bind(address, BACKLOG);
      return new TcpProxy(serverSocket, members);
    } catch (IOException taken) {
      serverSocket.close();
      throw new IOException("cannot listen on " + address + ": " + taken.getMessage(), taken);
    }
  }

  int port() {
    return serverSocket.getLocalPort();
  }

  /** Accepts connections until the socket is closed. */
  void run() throws InterruptedException {
    new Acceptor(serverSocket, CONNECTIONS_MAX, this::connectBackend).run();
  }

  private void connectBackend(Socket client) {
    members.connect().ifPresent(member -> {
      Thread responses = Threads.start("gateway-answers", () -> copy(member, client));
      copy(client, member);
      try {
        responses.join();
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** Copies one direction until it ends, then closes both sockets. */
  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException ended) {
      // One of the two sides is gone; the other one is closed below.
    } finally {
      MemberDialer.close(from);
      MemberDialer.close(to);
    }
  }

  @Override
  public void close() throws IOException {
    serverSocket.close();
  }
}
