package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.NeighbourSocket;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.node.readiness.Worker;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the network for the addresses that this node is next in line for, as any client would. The owner's kernel
 * replies, so an owner counts as alive exactly as long as it attracts the traffic, whatever its agent does.
 *
 * <p>One thread probes while there are such addresses. This object's lock guards all state.
 */
final class AddressProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AddressProbe.class);
  private static final Duration PERIOD = Duration.ofSeconds(1);
  private static final Duration PERIOD_AFTER_MISS = Duration.ofMillis(250);
  /** Frames that are read in one round, so that a flood cannot hold the lock. */
  private static final int FRAMES_MAX = 20_000;

  private final Tools tools;
  private final Runnable changed;
  private final Map<InetAddress, Target> targets = new HashMap<>();
  private final Map<Family, NeighbourSocket> sockets = new EnumMap<>(Family.class);
  private final Thread thread = Worker.thread("address probe", this::run);
  private Optional<Device.Card> card = Optional.empty();
  private boolean closed;

  private record Target(String address, int place, Standby standby) {}

  /** @param changed runs when this node starts or stops standing in; it must not block */
  AddressProbe(Tools tools, Runnable changed) {
    this.tools = tools;
    this.changed = changed;
  }

  /** Sets the addresses, each with this node's place in the line of succession. */
  synchronized void follow(Map<String, Integer> places) {
    targets.values().removeIf(target -> !places.containsKey(target.address));
    places.forEach((address, place) -> targets.compute(InetAddress.ofLiteral(address),
        (_, known) -> new Target(address, place, known == null ? new Standby() : known.standby)));
    if (!targets.isEmpty() && !closed && thread.getState() == Thread.State.NEW) {
      thread.start();
    }
    notifyAll();
  }

  /** Sets the card to probe from. */
  synchronized void use(Optional<Device.Card> now) {
    if (!now.equals(card)) {
      card = now;
      closeSockets();
    }
  }

  synchronized boolean needsCard() {
    return !targets.isEmpty();
  }

  /** Whether this node is to announce the address in place of its owner. */
  synchronized boolean standsIn(String address) {
    return standby(address).filter(Standby::isActive).isPresent();
  }

  synchronized List<String> standIns() {
    return targets.values().stream().filter(target -> target.standby.isActive()).map(Target::address).toList();
  }

  /** The other card that has the address, if the last probe was answered. */
  synchronized Optional<String> holder(String address) {
    return standby(address).flatMap(Standby::holder);
  }

  private Optional<Standby> standby(String address) {
    return Optional.ofNullable(targets.get(InetAddress.ofLiteral(address))).map(Target::standby);
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(round());
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the time that the new probes have to be answered. */
  private synchronized Duration round() throws InterruptedException {
    while (targets.isEmpty()) {
      closeSockets();
      wait();
    }
    sockets.values().forEach(this::receive);
    for (var target : targets.values()) {
      if (target.standby.judge(target.place, card.map(Device.Card::address).orElse(""))) {
        LOG.info(target.standby.isActive() ? "No node responds for load balancer IP {}; taking it over"
            : "Another node responds for load balancer IP {}; giving it back", target.address);
        changed.run();
      }
    }
    card.ifPresent(from -> targets.forEach((address, target) -> ask(from, address, target)));
    return targets.values().stream().anyMatch(target -> target.standby.isSuspicious()) ? PERIOD_AFTER_MISS : PERIOD;
  }

  private void receive(NeighbourSocket socket) {
    for (int count = 0; count < FRAMES_MAX; count++) {
      var frame = socket.receive();
      if (frame.isEmpty()) {
        return;
      }
      Solicitation.reply(frame.get())
          .filter(reply -> card.filter(own -> own.address().equals(reply.card())).isEmpty())
          .ifPresent(reply -> Optional.ofNullable(targets.get(reply.address()))
              .ifPresent(target -> target.standby.replied(reply.card())));
    }
  }

  /** A probe that could not be sent is not a miss. */
  private void ask(Device.Card from, InetAddress address, Target target) {
    try {
      var frame = Solicitation.of(from, address, target.standby.holder());
      if (frame.isPresent()) {
        socket(from, Family.of(target.address)).send(frame.get());
        target.standby.asked();
      }
    } catch (IOException failed) {
      LOG.debug("Failed to probe load balancer IP {}: {}", target.address, failed.toString());
    }
  }

  private NeighbourSocket socket(Device.Card from, Family family) throws IOException {
    var socket = sockets.get(family);
    if (socket == null) {
      socket = tools.inside(() -> NeighbourSocket.open(from.device(), family == Family.IPV6));
      sockets.put(family, socket);
    }
    return socket;
  }

  private void closeSockets() {
    sockets.values().forEach(NeighbourSocket::close);
    sockets.clear();
  }

  @Override
  public synchronized void close() {
    closed = true;
    thread.interrupt();
    card = Optional.empty();
    closeSockets();
  }
}
