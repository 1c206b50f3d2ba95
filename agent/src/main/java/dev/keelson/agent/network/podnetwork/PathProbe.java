package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the network between two nodes carries packets with the addresses of pods. Agents exchange datagrams
 * between the first addresses of their pod networks, and {@link ProbeRoutes} forces a request and its response onto the
 * same path. Only a response counts: a peer that is silent on both paths, because its agent is down or has no probe,
 * keeps its route.
 *
 * <p>The worker "path probe" sends the requests, and owns the state of a round. Each socket has a worker that answers
 * requests, and posts what it has received. {@link #setPeers} is called only by the worker of {@link PodNetwork}.
 */
final class PathProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PathProbe.class);
  private static final Duration PERIOD = Duration.ofSeconds(15);
  /** Lengthens the period in large clusters, so that the rate of packets is bounded. */
  private static final Duration PERIOD_PER_PEER = Duration.ofMillis(200);
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(150);
  private static final int ATTEMPTS = 4;
  /** On a busy machine, the thread that receives direct packets can be seconds behind the one for the tunnel. */
  private static final int ATTEMPTS_BEFORE_LEAVING_DIRECT = 24;
  /** One response is not enough: the peer may have started just after the last direct request. */
  private static final int TUNNEL_RESPONSES_MIN = 2;
  private static final byte REQUEST = 1;
  private static final byte RESPONSE = 2;
  private static final int MESSAGE_BYTES = 1 + Long.BYTES;

  private final Tools tools;
  private final Runnable onChange;
  private final SecureRandom random = new SecureRandom();
  private final Map<InetAddress, Target> targets = new ConcurrentHashMap<>();
  private final Map<InetSocketAddress, DatagramSocket> sockets = new ConcurrentHashMap<>();
  private final Worker sender = Workers.SYSTEM.named("path probe").dieOnFailure().build(this::beginRound);
  private long nonce;
  private boolean inRound;
  private boolean periodHasPassed = true;
  /** This object's lock guards it. */
  private boolean closed;

  /** A path to another node, with the UDP port of its probe at both ends. */
  enum Path {
    DIRECT(8474), TUNNEL(8475);

    final int port;

    Path(int port) {
      this.port = port;
    }
  }

  /** The sender owns the mutable fields. Other threads only read {@code path}. */
  private static final class Target {
    final InetAddress own;
    final InetAddress address;
    int tunnelResponses;
    boolean directResponse;
    boolean due = true;
    volatile Optional<Path> path = Optional.empty();

    Target(InetAddress own, InetAddress address) {
      this.own = own;
      this.address = address;
    }
  }

  /** @param onChange runs when the path to a peer has changed; it must not block */
  PathProbe(Tools tools, Runnable onChange) {
    this.tools = tools;
    this.onChange = onChange;
  }

  /** Returns the best working path to the node with this pod network; empty before its first response. */
  Optional<Path> pathTo(String podNetwork) {
    return Optional.ofNullable(targets.get(address(podNetwork))).flatMap(target -> target.path);
  }

  /** Probes the node with this pod network now. Thread-safe. */
  void probeNow(String podNetwork) {
    Optional.ofNullable(targets.get(address(podNetwork))).ifPresent(target -> sender.post(() -> markDue(target)));
  }

  private void markDue(Target target) {
    target.due = true;
    sender.wake();
  }

  /** Sets the peers: for the pod network of each, this node's pod network of the same family. */
  synchronized void setPeers(Map<String, String> ownByPeer) throws IOException {
    if (closed) {
      return;
    }
    var wanted = new ConcurrentHashMap<InetAddress, InetAddress>();
    ownByPeer.forEach((peer, own) -> wanted.put(address(peer), address(own)));
    targets.values().removeIf(target -> !target.own.equals(wanted.get(target.address)));
    listen(Set.copyOf(wanted.values()));
    wanted.forEach((peer, own) -> {
      if (targets.putIfAbsent(peer, new Target(own, peer)) == null) {
        sender.wake();
      }
    });
    if (!targets.isEmpty()) {
      sender.start();
    }
  }

  private static InetAddress address(String podNetwork) {
    return InetAddress.ofLiteral(Tunnel.ownAddress(podNetwork));
  }

  private void listen(Set<InetAddress> addresses) throws IOException {
    sockets.forEach((local, socket) -> {
      if (!addresses.contains(local.getAddress())) {
        sockets.remove(local);
        socket.close();
      }
    });
    for (var address : addresses) {
      for (var path : Path.values()) {
        var local = new InetSocketAddress(address, path.port);
        if (!sockets.containsKey(local)) {
          var socket = tools.runInNamespace(() -> new DatagramSocket(local));
          sockets.put(local, socket);
          Workers.SYSTEM.named("path probe receiver").dieOnFailure().start(() -> receive(socket, path));
        }
      }
    }
  }

  private Next receive(DatagramSocket socket, Path path) {
    var packet = new DatagramPacket(new byte[MESSAGE_BYTES], MESSAGE_BYTES);
    try {
      socket.receive(packet);
      var target = targets.get(packet.getAddress());
      if (target != null && packet.getLength() == MESSAGE_BYTES) {
        var message = ByteBuffer.wrap(packet.getData());
        handle(target, path, message.get(), message.getLong());
      }
    } catch (IOException failed) {
      LOG.debug("Failed to receive a probe: {}", failed.toString());
    }
    return socket.isClosed() ? Next.done() : Next.now();
  }

  private void handle(Target target, Path path, byte type, long number) {
    if (type == REQUEST) {
      send(target, path, RESPONSE, number);
      sender.post(() -> onRequest(target, path));
    } else if (type == RESPONSE) {
      sender.post(() -> countResponse(target, path, number));
    }
  }

  private void onRequest(Target target, Path path) {
    // The peer has just started or has lost its direct path. Both ends should change at the same time.
    if (!target.due && !target.path.equals(Optional.of(path))) {
      markDue(target);
    }
  }

  private void countResponse(Target target, Path path, long number) {
    if (number != nonce) {
      return;
    }
    if (path == Path.DIRECT) {
      target.directResponse = true;
    } else {
      target.tunnelResponses++;
    }
  }

  private void send(Target target, Path path, byte type, long number) {
    var socket = sockets.get(new InetSocketAddress(target.own, path.port));
    try {
      if (socket != null) {
        var message = ByteBuffer.allocate(MESSAGE_BYTES).put(type).putLong(number).array();
        socket.send(new DatagramPacket(message, message.length, target.address, path.port));
      }
    } catch (IOException failed) {
      LOG.debug("Failed to send a probe to {}: {}", target.address, failed.toString());
    }
  }

  /** Probes the peers that are due, and all of them once in a period. Timers continue the round. */
  private Next beginRound() {
    if (inRound) {
      return Next.idle();
    }
    var round = targets.values().stream().filter(target -> periodHasPassed || target.due).toList();
    if (periodHasPassed) {
      periodHasPassed = false;
      sender.after(Duration.ofMillis(Math.max(PERIOD.toMillis(), PERIOD_PER_PEER.toMillis() * round.size())), () -> {
        periodHasPassed = true;
        sender.wake();
      });
    }
    if (!round.isEmpty()) {
      inRound = true;
      nonce = random.nextLong();
      for (var target : round) {
        target.directResponse = false;
        target.tunnelResponses = 0;
      }
      sendRequests(round, round, 0);
    }
    return Next.idle();
  }

  private void sendRequests(List<Target> round, List<Target> pending, int attempt) {
    try {
      for (var target : pending) {
        send(target, Path.DIRECT, REQUEST, nonce);
        if (attempt > 0) {
          send(target, Path.TUNNEL, REQUEST, nonce);
        }
      }
    } finally {
      sender.after(ATTEMPT_TIMEOUT, () -> continueRound(round, pending, attempt + 1));
    }
  }

  private void continueRound(List<Target> round, List<Target> probed, int sent) {
    var pending = probed.stream().filter(target -> !target.directResponse && sent < attempts(target)).toList();
    if (pending.isEmpty()) {
      inRound = false;
      sender.wake(); // Other peers may have become due during the round.
      round.forEach(this::decide);
    } else {
      sendRequests(round, pending, sent);
    }
  }

  private static int attempts(Target target) {
    boolean wouldLeaveDirect = target.path.equals(Optional.of(Path.DIRECT)) && target.tunnelResponses > 0;
    return wouldLeaveDirect ? ATTEMPTS_BEFORE_LEAVING_DIRECT : ATTEMPTS;
  }

  private void decide(Target target) {
    var before = target.path;
    if (target.directResponse || target.tunnelResponses >= TUNNEL_RESPONSES_MIN) {
      target.path = Optional.of(target.directResponse ? Path.DIRECT : Path.TUNNEL);
    }
    target.due = false;
    // A first result of "direct" is a change too: the route of an earlier run may be a tunnel.
    if (!target.path.equals(before)) {
      onChange.run();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    sender.cancel();
    sockets.values().forEach(DatagramSocket::close);
  }
}
