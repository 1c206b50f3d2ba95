package dev.keelson.agent.network.dns;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** Forwards queries outside the cluster's zone to the node's DNS servers, and caches the responses. Thread-safe. */
final class Upstreams {
  private static final Logger LOG = LoggerFactory.getLogger(Upstreams.class);

  /** The timeout for each attempt. Clients' resolvers give up after 5 s. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** How long a server that did not respond is tried last, so that not every query waits for its timeout. */
  private static final Duration FAILURE_PENALTY = Duration.ofSeconds(10);

  private static final int DATAGRAM_MAX = 4_096;

  private final Supplier<List<InetSocketAddress>> servers;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final ResponseCache cache;
  private final Map<InetSocketAddress, Instant> silentUntil = new ConcurrentHashMap<>();

  /**
   * The DNSSEC bits of a client's query.
   *
   * @param wanted DO: the response is to include signatures
   * @param unchecked CD: the client validates them itself
   */
  record Dnssec(boolean wanted, boolean unchecked) {
    static Dnssec of(Message query) {
      return new Dnssec(Optional.ofNullable(query.getOPT())
          .filter(options -> (options.getFlags() & ExtendedFlags.DO) != 0).isPresent(),
          query.getHeader().getFlag(Flags.CD));
    }

    OPTRecord options(int datagramMax) {
      return new OPTRecord(datagramMax, 0, 0, wanted ? ExtendedFlags.DO : 0);
    }
  }

  Upstreams(Supplier<List<InetSocketAddress>> servers, InstantSource clock, RandomGenerator random) {
    this.servers = servers;
    this.clock = clock;
    this.random = random;
    this.cache = new ResponseCache(clock);
  }

  /** Blocks for a response; empty if no server responds. Gives up soon, because the client may have another server. */
  Optional<Message> forward(Record question, Dnssec dnssec) {
    var current = servers.get();
    // The key includes the servers, because those of another network may know other names.
    var key = question.getType() + " " + question.getName().canonicalize() + " " + dnssec.wanted() + " "
        + dnssec.unchecked() + " " + current.hashCode();
    var known = cache.find(key);
    if (known.isPresent()) {
      return known;
    }
    silentUntil.keySet().retainAll(current);
    for (var server : order(current)) {
      try {
        var response = forward(server, question, dnssec);
        cache.put(key, response);
        return Optional.of(response);
      } catch (IOException silent) {
        silentUntil.put(server, clock.instant().plus(FAILURE_PENALTY));
        LOG.debug("DNS query for {} to {} failed: {}", question.getName(), server, silent.getMessage());
      }
    }
    return Optional.empty();
  }

  /** Servers that recently failed come last. A single server is tried twice, because a datagram may be lost. */
  private List<InetSocketAddress> order(List<InetSocketAddress> current) {
    var now = clock.instant();
    var order = current.stream().sorted(Comparator.comparing(server ->
        Optional.ofNullable(silentUntil.get(server)).filter(now::isBefore).orElse(Instant.MIN))).toList();
    return order.size() == 1 ? List.of(order.getFirst(), order.getFirst()) : order;
  }

  private Message forward(InetSocketAddress server, Record question, Dnssec dnssec) throws IOException {
    var query = Message.newQuery(question);
    query.getHeader().setID(random.nextInt(1 << 16));
    query.getHeader().setFlag(Flags.AD); // asks whether the server has validated the response (RFC 6840)
    if (dnssec.unchecked()) {
      query.getHeader().setFlag(Flags.CD);
    }
    query.addRecord(dnssec.options(DATAGRAM_MAX), Section.ADDITIONAL);
    var response = overUdp(server, query);
    return response.getHeader().getFlag(Flags.TC) ? overTcp(server, query) : response;
  }

  /** Uses a new socket for each query, so that an attacker would have to guess its port too. */
  private static Message overUdp(InetSocketAddress server, Message query) throws IOException {
    try (var socket = new DatagramSocket()) {
      socket.connect(server);
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      var wire = query.toWire();
      socket.send(new DatagramPacket(wire, wire.length));
      var packet = new DatagramPacket(new byte[DATAGRAM_MAX], DATAGRAM_MAX);
      socket.receive(packet);
      return checked(query, new Message(Arrays.copyOf(packet.getData(), packet.getLength())));
    }
  }

  private static Message overTcp(InetSocketAddress server, Message query) throws IOException {
    try (var socket = new Socket()) {
      socket.connect(server, (int) TIMEOUT.toMillis());
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      Framing.write(socket.getOutputStream(), query.toWire());
      return checked(query, new Message(Framing.read(socket.getInputStream())
          .orElseThrow(() -> new IOException("the server closed the connection without a response"))));
    }
  }

  private static Message checked(Message query, Message response) throws IOException {
    if (response.getHeader().getID() != query.getHeader().getID() || !query.getQuestion()
        .equals(response.getQuestion())) {
      throw new IOException("the response does not match the query");
    }
    return response;
  }
}
