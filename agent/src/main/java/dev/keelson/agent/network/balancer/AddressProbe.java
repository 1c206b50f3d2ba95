package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.NeighbourSocket;
import dev.keelson.agent.linux.NeighbourSocket.Frames;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends ARP or NDP probes for the load balancer IPs for which this node is a standby, as any client would. The owner's
 * kernel replies, so an owner counts as alive exactly as long as it attracts the traffic, whatever its agent does.
 *
 * <p>The worker "address probe" probes while there are such addresses. This object's lock guards all state.
 */
final class AddressProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AddressProbe.class);
  private static final Duration PERIOD = Duration.ofSeconds(1);
  private static final Duration PERIOD_AFTER_MISS = Duration.ofMillis(250);
  /** The most frames to read in one round, so that a flood cannot hold the lock. */
  private static final int FRAMES_MAX = 20_000;

  private final Tools tools;
  private final Runnable onChange;
  private final Map<InetAddress, Target> targets = new HashMap<>();
  private final Map<Frames, NeighbourSocket> sockets = new EnumMap<>(Frames.class);
  private final Worker worker = Workers.SYSTEM.named("address probe").dieOnFailure().build(this::probeOnce);
  private Optional<BalancerDevice.Nic> nic = Optional.empty();
  private Optional<Neighbours> neighbours = Optional.empty();
  /** Only an idle worker is woken, because an early round would count the pending probes as missed. */
  private boolean idle = true;

  private record Target(String address, int place, Standby standby) {}

  /** This node's place in the line of succession of an address, where the owner has 0. */
  record Succession(int number, boolean isOwnerUnreachable) {}

  /**
   * @param onChange runs when this node starts or stops announcing an address in place of its owner; it must not block
   */
  AddressProbe(Tools tools, Runnable onChange) {
    this.tools = tools;
    this.onChange = onChange;
  }

  /** Sets the addresses to probe. */
  synchronized void setTargets(Map<String, Succession> successions) {
    targets.values().removeIf(target -> !successions.containsKey(target.address));
    successions.forEach((address, place) -> {
      var standby = standby(address).orElseGet(Standby::new);
      standby.setOwnerUnreachable(place.isOwnerUnreachable);
      targets.put(InetAddress.ofLiteral(address), new Target(address, place.number, standby));
    });
    if (idle && !targets.isEmpty()) {
      idle = false;
      worker.wake(); // This precedes the start, so that the two cause only one round.
      worker.start();
    }
  }

  /** Sets the network interface to probe from, with its neighbours. */
  synchronized void setNeighbours(Optional<Neighbours> now) {
    neighbours = now;
    if (!now.map(Neighbours::card).equals(nic)) {
      nic = now.map(Neighbours::card);
      closeSockets();
    }
  }

  /** Whether this node is to announce the address in place of its owner. */
  synchronized boolean standsIn(String address) {
    return standby(address).filter(Standby::isActive).isPresent();
  }

  synchronized List<String> standIns() {
    return targets.values().stream().filter(target -> target.standby.isActive()).map(Target::address).toList();
  }

  /** Returns the MAC address of the other machine that holds the address, if it answered the last probe. */
  synchronized Optional<String> holder(String address) {
    return standby(address).flatMap(Standby::holder);
  }

  private Optional<Standby> standby(String address) {
    return standby(InetAddress.ofLiteral(address));
  }

  private Optional<Standby> standby(InetAddress address) {
    return Optional.ofNullable(targets.get(address)).map(Target::standby);
  }

  /** Evaluates the replies to the last probes, and sends new ones. They must be answered before the next round. */
  private synchronized Next probeOnce() throws InterruptedException {
    if (targets.isEmpty()) {
      closeSockets();
      idle = true;
      return Next.idle();
    }
    var requests = new HashSet<SecondOpinion>();
    sockets.forEach((frames, socket) ->
        receive(socket, frames == Frames.EXPERIMENTAL ? frame -> onOpinion(frame, requests) : this::onReply));
    boolean isolated = targets.values().stream().anyMatch(target -> target.standby.needsIsolationCheck(target.place))
        && isIsolated();
    for (var target : targets.values()) {
      if (target.standby.evaluate(target.place, nic.map(BalancerDevice.Nic::address).orElse(""), isolated)) {
        LOG.info(target.standby.isActive() ? "No node responds for load balancer IP {}; taking it over"
            : isolated ? "This node receives from no other machine; giving up load balancer IP {}"
            : "Another node responds for load balancer IP {}; giving it back", target.address);
        onChange.run();
      }
    }
    nic.ifPresent(from -> {
      requests.forEach(request -> reportHolder(from, request));
      targets.forEach((address, target) -> sendProbe(from, address, target));
    });
    boolean missed = targets.values().stream().anyMatch(target -> target.standby.isSuspicious());
    return Next.after(missed ? PERIOD_AFTER_MISS : PERIOD);
  }

  private boolean isIsolated() throws InterruptedException {
    try {
      return neighbours.isPresent() && !neighbours.get().anyResponds();
    } catch (IOException failed) {
      LOG.debug("Failed to probe the neighbours: {}", failed.toString());
      return true;
    }
  }

  private static void receive(NeighbourSocket socket, Consumer<byte[]> frames) {
    Stream.generate(socket::receive).takeWhile(Optional::isPresent).limit(FRAMES_MAX).flatMap(Optional::stream)
        .forEach(frames);
  }

  private void onReply(byte[] frame) {
    Solicitation.parseReply(frame).filter(reply -> !isOwn(reply.card()))
        .ifPresent(reply -> standby(reply.address()).ifPresent(standby -> standby.onReply(reply.card())));
  }

  private void onOpinion(byte[] frame, Set<SecondOpinion> requests) {
    SecondOpinion.parse(frame).filter(opinion -> !isOwn(opinion.sender())).ifPresent(opinion -> {
      if (opinion.holder().isEmpty()) {
        requests.add(opinion);
      } else if (!isOwn(opinion.holder().get())) {
        standby(opinion.address()).ifPresent(standby -> standby.onVouch(opinion.holder().get()));
      }
    });
  }

  private boolean isOwn(String address) {
    return nic.filter(own -> own.address().equals(address)).isPresent();
  }

  private void reportHolder(BalancerDevice.Nic from, SecondOpinion request) {
    var holder = standby(request.address()).flatMap(Standby::witnessedHolder);
    try {
      if (holder.isPresent()) {
        socket(from, Frames.EXPERIMENTAL).send(request.response(from.address(), holder.get()));
      }
    } catch (IOException failed) {
      LOG.debug("Failed to name the holder of load balancer IP {}: {}", request.address(), failed.toString());
    }
  }

  /** Sends a probe and, if needed, a request for a second opinion. A failed send does not count as a miss. */
  private void sendProbe(BalancerDevice.Nic from, InetAddress address, Target target) {
    try {
      var frame = Solicitation.of(from, address, target.standby.holder());
      if (frame.isPresent()) {
        socket(from, Solicitation.replyFrames(Family.of(address))).send(frame.get());
        target.standby.probeSent();
      }
      var opinions = socket(from, Frames.EXPERIMENTAL); // also opens it for the requests of others
      if (target.standby.needsSecondOpinion()) {
        opinions.send(SecondOpinion.request(from.address(), address));
      }
    } catch (IOException failed) {
      LOG.debug("Failed to probe load balancer IP {}: {}", target.address, failed.toString());
    }
  }

  private NeighbourSocket socket(BalancerDevice.Nic from, Frames frames) throws IOException {
    var socket = sockets.get(frames);
    if (socket == null) {
      socket = tools.runInNamespace(() -> NeighbourSocket.open(from.device(), frames));
      sockets.put(frames, socket);
    }
    return socket;
  }

  private void closeSockets() {
    sockets.values().forEach(NeighbourSocket::close);
    sockets.clear();
  }

  @Override
  public synchronized void close() {
    worker.cancel();
    nic = Optional.empty();
    closeSockets();
  }
}
