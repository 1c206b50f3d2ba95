package dev.keelson.agent.dns;

import dev.keelson.api.accept.Acceptor;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The DNS server for the pods of this node, over UDP and TCP. */
public final class ClusterDns implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterDns.class);
  private static final int DATAGRAM_MAX = 4_096;

  /** The number of queries that may wait for other servers. Further ones are dropped, and clients repeat them. */
  private static final int WAITING_MAX = 1_000;

  /** Bounded by themselves: clients that keep theirs open and say nothing are not to keep others from an answer. */
  private static final int CONNECTIONS_MAX = 1_000;

  /** RFC 7766 wants connections kept for a few seconds. */
  private static final Duration IDLE = Duration.ofSeconds(10);

  /** However busy they are: clients connect again, and others may wait for the place. */
  private static final Duration CONNECTION_MAX = Duration.ofMinutes(1);

  private final Responder responder;
  private final Ports ports;
  private final DatagramSocket datagrams;
  private final Semaphore freeQuestions = new Semaphore(WAITING_MAX);

  private ClusterDns(Responder responder, Ports ports) {
    this.responder = responder;
    this.ports = ports;
    this.datagrams = ports.datagrams();
  }

  /**
   * Reads all services from the feed before it opens its ports, because it would deny existing names until then. When
   * the feed ends, it continues with the records that it has.
   *
   * @param feed written by {@link RecordFeed#write}
   * @throws IOException if the address is in use, or the feed ends before it is complete
   */
  public static ClusterDns start(DnsSettings settings, InputStream feed, InstantSource clock, RandomGenerator random)
      throws IOException {
    var records = new ServiceRecords();
    var responder = new Responder(new Zone(settings.domain(), settings.address().getAddress(), records),
        new Upstreams(settings.upstreams(), clock, random), random);
    var changes = new DataInputStream(new BufferedInputStream(feed));
    read(changes, records);
    var dns = new ClusterDns(responder, Ports.open(settings.address()));
    Thread.ofPlatform().daemon().name("dns records").start(() -> {
      try {
        read(changes, records);
      } catch (IOException ended) {
        LOG.debug("The feed of DNS records has ended: {}", ended.toString());
      }
    });
    Thread.ofPlatform().daemon().name("dns").start(dns::answerDatagrams);
    new Acceptor(dns.ports.connections(), CONNECTIONS_MAX, Acceptor.within(CONNECTION_MAX, dns::serve))
        .start("dns connections");
    return dns;
  }

  private static void read(DataInputStream changes, ServiceRecords records) throws IOException {
    boolean more = true;
    while (more) {
      more = RecordFeed.read(changes, records);
    }
  }

  /** Where it answers. */
  public InetSocketAddress address() {
    return (InetSocketAddress) datagrams.getLocalSocketAddress();
  }

  private void answerDatagrams() {
    var packet = new DatagramPacket(new byte[DATAGRAM_MAX], DATAGRAM_MAX);
    while (!datagrams.isClosed()) {
      try {
        packet.setLength(DATAGRAM_MAX);
        datagrams.receive(packet);
        answer(Arrays.copyOf(packet.getData(), packet.getLength()), packet.getSocketAddress());
      } catch (IOException | RuntimeException broken) {
        // A client that has gone is reported here, too. Any pod can cause this, so it is no warning.
        LOG.debug("a datagram failed: {}", broken.getMessage());
      }
    }
  }

  private void answer(byte[] wire, SocketAddress client) throws IOException {
    switch (responder.read(wire)) {
      case Responder.Read.Noise _ -> { }
      case Responder.Read.Wrong(var answer) -> send(answer.toWire(), client);
      case Responder.Read.Asked(var question) when !question.takesTime() ->
          send(responder.answer(question, true), client);
      case Responder.Read.Asked(var question) ->
          inTheBackground(() -> send(responder.answer(question, true), client));
    }
  }

  private void send(byte[] answer, SocketAddress client) throws IOException {
    datagrams.send(new DatagramPacket(answer, answer.length, client));
  }

  /** Work that waits for others. */
  private interface Waiting {
    void run() throws IOException;
  }

  private void inTheBackground(Waiting work) {
    if (!freeQuestions.tryAcquire()) {
      return;
    }
    Thread.ofVirtual().name("dns question").start(() -> {
      try {
        work.run();
      } catch (IOException | RuntimeException gone) {
        LOG.debug("a client has gone: {}", gone.getMessage());
      } finally {
        freeQuestions.release();
      }
    });
  }

  private void serve(Socket connection) throws IOException {
    connection.setSoTimeout((int) IDLE.toMillis());
    var input = connection.getInputStream();
    for (var wire = Framing.read(input); wire.isPresent(); wire = Framing.read(input)) {
      switch (responder.read(wire.get())) {
        case Responder.Read.Noise _ -> {
          return;
        }
        case Responder.Read.Wrong(var answer) -> Framing.write(connection.getOutputStream(), answer.toWire());
        case Responder.Read.Asked(var question) ->
            Framing.write(connection.getOutputStream(), responder.answer(question, false));
      }
    }
  }

  @Override
  public void close() throws IOException {
    ports.close();
  }
}
