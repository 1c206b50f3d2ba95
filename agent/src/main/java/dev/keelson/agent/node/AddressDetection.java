package dev.keelson.agent.node;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Wait;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the address of a node without {@code --node-ip}. The worker "node address" notices when it has to change, and
 * reads only final fields.
 */
public final class AddressDetection implements AutoCloseable {
  /** An empty file in the data directory, which exists if the last start had to use a fallback address. */
  public static final String FALLBACK_FILE = "fallback-address";

  private static final Logger LOG = LoggerFactory.getLogger(AddressDetection.class);
  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration PERIOD = Duration.ofSeconds(5);
  /** How long a node whose server is on loopback waits for IPv4, which DHCP often provides later than IPv6. */
  private static final Duration IPV4_WAIT = Duration.ofSeconds(30);
  private static final String LOOPBACK = "127.0.0.1";

  private final Routing routing;
  private final String address;
  /** Whether the address is only a substitute for that of a default route. */
  private final boolean provisional;
  private Optional<Worker> watcher = Optional.empty();

  /** The machine's source addresses at this moment. None is a loopback or link-local address. */
  public interface Routing {
    Optional<String> ipv4Default();

    Optional<String> ipv6Default();

    Optional<String> towardsServer();

    boolean isServerOnLoopback();

    boolean has(String address);
  }

  private AddressDetection(Routing routing, String address, boolean provisional) {
    this.routing = routing;
    this.address = address;
    this.provisional = provisional;
  }

  /**
   * Blocks until the machine has an address. A machine that had no IPv4 route at its last start does not wait for one
   * again. Any other waits, or it would take a fallback address at each boot while DHCP is pending.
   */
  public static AddressDetection await(Routing routing, Path data) throws InterruptedException {
    return await(routing, data, SystemTime.CLOCK);
  }

  static AddressDetection await(Routing routing, Path data, Time clock) throws InterruptedException {
    var marker = data.resolve(FALLBACK_FILE);
    var waitedBefore = Files.exists(marker) ? IPV4_WAIT : Duration.ZERO;
    for (var polls = Wait.forever().every(POLL).on(clock).start(); ; polls.awaitNext()) {
      var waited = waitedBefore.plus(POLL.multipliedBy(polls.failures()));
      var found = choose(routing, waited);
      if (found.isPresent()) {
        writeMarker(marker, found.get().provisional && routing.towardsServer().isEmpty());
        return found.get();
      }
      if (waited.toMillis() % IPV4_WAIT.toMillis() == 0) {
        LOG.warn("Waiting for an IP address: this machine has no IPv4 default route and no network route to its API"
            + " server; bring up the network, or set --node-ip");
      }
    }
  }

  /** Only logs a failure, because the agent must also start on a full disk. */
  private static void writeMarker(Path marker, boolean isFallback) {
    try {
      if (isFallback) {
        Files.write(marker, new byte[0]);
      } else {
        Files.deleteIfExists(marker);
      }
    } catch (IOException failed) {
      LOG.warn("Failed to update {}: {}", marker, failed.toString());
    }
  }

  static Optional<AddressDetection> choose(Routing routing, Duration waited) {
    var ipv4 = routing.ipv4Default();
    if (ipv4.isPresent()) {
      return Optional.of(new AddressDetection(routing, ipv4.get(), false));
    }
    var other = routing.towardsServer();
    if (other.isEmpty() && routing.isServerOnLoopback() && waited.compareTo(IPV4_WAIT) >= 0) {
      // A cluster on one machine also works without a network.
      other = routing.ipv6Default().or(() -> Optional.of(LOOPBACK));
      LOG.warn("Using {} as the node's address until the machine has an IPv4 default route", other.get());
    }
    return other.map(found -> new AddressDetection(routing, found, true));
  }

  public String address() {
    return address;
  }

  /** Checks periodically whether the address must change. Calls {@code outdated} at most once, with the reason. */
  public void watch(Consumer<String> outdated) {
    watch(outdated, Workers.SYSTEM);
  }

  void watch(Consumer<String> outdated, Workers workers) {
    watcher = Optional.of(workers.named("node address").dieOnFailure().firstAfter(PERIOD).start(() -> {
      var reason = changeReason();
      reason.ifPresent(outdated);
      return reason.isPresent() ? Next.done() : Next.after(PERIOD);
    }));
  }

  /** Returns why the address must change. A lost address without a replacement is kept: it usually comes back. */
  Optional<String> changeReason() {
    var ipv4 = routing.ipv4Default();
    var next = provisional && ipv4.isPresent() ? ipv4
        : ipv4.equals(Optional.of(address)) || routing.has(address) ? Optional.<String>empty()
        : choose(routing, Duration.ZERO).map(AddressDetection::address).or(this::sameFamily);
    return next.filter(found -> !found.equals(address)).map(found -> "the machine's address has changed from "
        + address + " to " + found + "; the agent exits and will use the new address when it restarts; pods keep"
        + " running (--node-ip sets a fixed address)");
  }

  private Optional<String> sameFamily() {
    return address.contains(":") ? routing.ipv6Default() : Optional.empty();
  }

  @Override
  public void close() {
    watcher.ifPresent(Worker::cancel);
  }
}
