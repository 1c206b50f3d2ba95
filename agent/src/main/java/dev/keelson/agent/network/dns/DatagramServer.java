package dev.keelson.agent.network.dns;

import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers DNS queries over UDP on the thread "dns". Each forwarded query waits on a thread of its own. */
final class DatagramServer {
  private static final Logger LOG = LoggerFactory.getLogger(DatagramServer.class);
  private static final int DATAGRAM_MAX = 4_096;

  /** The number of queries that may wait for other servers. Further ones are dropped, and clients repeat them. */
  private static final int WAITING_MAX = 1_000;

  private final Responder responder;
  private final DatagramChannel channel;
  private final Selector selector;
  private final Semaphore forwardingSlots = new Semaphore(WAITING_MAX);
  private final Thread receiver = Thread.ofPlatform().daemon().name("dns").unstarted(this::run);
  private volatile boolean draining;

  private DatagramServer(Responder responder, DatagramChannel channel, Selector selector) {
    this.responder = responder;
    this.channel = channel;
    this.selector = selector;
  }

  static DatagramServer start(Responder responder, DatagramChannel channel) throws IOException {
    var server = new DatagramServer(responder, channel, Selector.open());
    channel.configureBlocking(false).register(server.selector, SelectionKey.OP_READ);
    server.receiver.start();
    return server;
  }

  /** Serves queries. When draining, closes the port as soon as its queue is empty: closing drops queued datagrams. */
  private void run() {
    var buffer = new byte[DATAGRAM_MAX];
    try (channel; selector) {
      while (channel.isOpen()) {
        boolean isLast = draining && forwardingSlots.availablePermits() == WAITING_MAX;
        if (!serveNext(buffer)) {
          if (isLast) {
            return;
          }
          selector.select(_ -> {});
        }
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Returns false if no query was queued. */
  private boolean serveNext(byte[] buffer) {
    try {
      var received = ByteBuffer.wrap(buffer);
      var client = channel.receive(received);
      if (client == null) {
        return false;
      }
      respond(Arrays.copyOf(buffer, received.position()), client);
    } catch (IOException | RuntimeException broken) {
      // A client that has gone is reported here, too. Any pod can cause this, so it is no warning.
      LOG.debug("Failed to handle a DNS query over UDP: {}", broken.getMessage());
    }
    return true;
  }

  private void respond(byte[] wire, SocketAddress client) throws IOException {
    switch (responder.parse(wire)) {
      case Responder.ParseResult.NotAQuery _ -> { }
      case Responder.ParseResult.Invalid(var response) -> send(response.toWire(), client);
      case Responder.ParseResult.Valid(var query) when !query.needsUpstream() ->
          send(responder.answer(query, true), client);
      case Responder.ParseResult.Valid(var query) ->
          inTheBackground(() -> send(responder.answer(query, true), client));
    }
  }

  private void send(byte[] response, SocketAddress client) throws IOException {
    channel.send(ByteBuffer.wrap(response), client);
  }

  private interface ForwardTask {
    void run() throws IOException;
  }

  private void inTheBackground(ForwardTask work) {
    if (!forwardingSlots.tryAcquire()) {
      return;
    }
    Threads.start("dns question", () -> {
      try {
        work.run();
      } catch (IOException | RuntimeException gone) {
        LOG.debug("Failed to send a DNS response: {}", gone.getMessage());
      } finally {
        forwardingSlots.release();
        if (draining) {
          selector.wakeup();
        }
      }
    });
  }

  /** Answers the queued queries, and closes the port. A client would wait 5 s for a lost query. Thread-safe. */
  void drain(Duration limit) throws IOException {
    draining = true;
    selector.wakeup();
    try {
      var _ = receiver.join(limit);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    channel.close();
    selector.wakeup();
  }
}
