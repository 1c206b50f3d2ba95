package dev.keelson.agent.network.dns;

import dev.keelson.base.worker.Threads;
import dev.keelson.serving.accept.Acceptor;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The DNS server for the pods of this node, over UDP and TCP. The thread "dns records" updates the records, a
 * {@link DatagramServer} serves UDP, and each TCP connection has its own thread.
 */
public final class ClusterDns implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterDns.class);

  /** A separate limit, so that idle TCP connections cannot block the queries of other clients. */
  private static final int CONNECTIONS_MAX = 1_000;

  /** RFC 7766 wants connections kept for a few seconds. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

  /** Applies to busy connections too: their clients reconnect, and others may be waiting for a slot. */
  private static final Duration CONNECTION_LIFETIME = Duration.ofMinutes(1);

  /** How often a server that waits for its records checks that its predecessor still has the port. */
  private static final Duration PREDECESSOR_PERIOD = Duration.ofSeconds(1);

  /** Shorter than the time after which a successor kills this process. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(700);

  private final Responder responder;
  private final ServiceRecords records;
  private final DnsSockets ports;
  private final DatagramServer datagrams;

  private ClusterDns(Responder responder, DnsSockets ports, ServiceRecords records) throws IOException {
    this.responder = responder;
    this.ports = ports;
    this.records = records;
    this.datagrams = DatagramServer.start(responder, ports.datagrams());
  }

  /**
   * Opens its ports at once, and answers SERVFAIL for services until it has read them all. If another server has the
   * port, it reads them first, because that server has better answers. When the feed ends, it continues with the
   * records that it has.
   *
   * @param upstreams the servers for all other names, in the order in which they are tried
   * @param feed the stream written by {@link RecordFeed#write}
   * @throws IOException if the address is in use, or the feed ends while another server has the port
   */
  public static ClusterDns start(InetSocketAddress address, String domain, Supplier<List<InetSocketAddress>> upstreams,
      InputStream feed, InstantSource clock, RandomGenerator random) throws IOException, InterruptedException {
    var records = new ServiceRecords();
    var responder = new Responder(new Zone(domain, address.getAddress(), records),
        new Upstreams(upstreams, clock, random), random);
    Threads.startPlatform("dns records", () -> applyFeed(feed, records));
    warmUp(responder, domain);
    while (!records.isComplete() && DnsSockets.isTaken(address)) {
      try {
        records.complete().get(PREDECESSOR_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException waiting) {
        // The other server may have exited meanwhile.
      } catch (ExecutionException ended) {
        throw new IOException("the agent has exited before it sent all services", ended);
      }
    }
    var dns = new ClusterDns(responder, DnsSockets.open(address), records);
    new Acceptor(dns.ports.connections(), CONNECTIONS_MAX, Acceptor.withTimeout(CONNECTION_LIFETIME, dns::serve))
        .start("dns connections");
    return dns;
  }

  /** Answers a query to load the classes, which on a busy node takes longer than clients wait. */
  private static void warmUp(Responder responder, String domain) throws IOException {
    if (responder.parse(DnsProbe.queryBytes(domain)) instanceof Responder.ParseResult.Valid(var query)
        && !query.needsUpstream()) {
      var _ = responder.answer(query, true);
    }
  }

  private static void applyFeed(InputStream feed, ServiceRecords records) {
    var changes = new DataInputStream(new BufferedInputStream(feed));
    try {
      while (true) {
        if (!RecordFeed.read(changes, records)) {
          records.complete().complete(null);
        }
      }
    } catch (IOException ended) {
      LOG.debug("The feed of DNS records has ended: {}", ended.toString());
      records.complete().completeExceptionally(ended);
    }
  }

  /** Completes when the server knows all services. */
  public CompletableFuture<Void> ready() {
    return records.complete();
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) ports.connections().getLocalSocketAddress();
  }

  private void serve(Socket connection) throws IOException {
    connection.setSoTimeout((int) IDLE_TIMEOUT.toMillis());
    var input = connection.getInputStream();
    for (var wire = Framing.read(input); wire.isPresent(); wire = Framing.read(input)) {
      switch (responder.parse(wire.get())) {
        case Responder.ParseResult.NotAQuery _ -> {
          return;
        }
        case Responder.ParseResult.Invalid(var response) -> Framing.write(connection.getOutputStream(),
            response.toWire());
        case Responder.ParseResult.Valid(var query) ->
            Framing.write(connection.getOutputStream(), responder.answer(query, false));
      }
    }
  }

  @Override
  public void close() throws IOException {
    datagrams.drain(DRAIN_TIMEOUT);
    ports.close();
  }
}
