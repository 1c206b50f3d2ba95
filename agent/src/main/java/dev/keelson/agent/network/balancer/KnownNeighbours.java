package dev.keelson.agent.network.balancer;

import dev.keelson.agent.network.firewall.Family;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers this node's interface and its {@link Neighbours}, because reading them starts three programs. Only the
 * worker of {@link BalancerAddresses} uses an instance.
 */
final class KnownNeighbours {
  private static final Logger LOG = LoggerFactory.getLogger(KnownNeighbours.class);

  private final BalancerSettings settings;
  private final Consumer<Optional<Neighbours>> listener;
  /** Empty if no interface has the node's address. */
  private Optional<Neighbours> known = Optional.empty();
  private boolean isExpired;

  KnownNeighbours(BalancerSettings settings, Consumer<Optional<Neighbours>> listener) {
    this.settings = settings;
    this.listener = listener;
  }

  Optional<BalancerDevice.Nic> card() {
    return known.map(Neighbours::card);
  }

  void expire() {
    isExpired = true;
  }

  /** Reads the neighbours again unless one of them responds. */
  void refresh() throws IOException, InterruptedException {
    if (!isConfirmed()) {
      read();
    }
  }

  /** Like {@link Neighbours#anyResponds}, after a {@link #refresh}. */
  boolean anyResponds() throws IOException, InterruptedException {
    if (isConfirmed()) {
      return true;
    }
    read();
    return known.isPresent() && known.get().anyResponds();
  }

  private boolean isConfirmed() throws InterruptedException {
    try {
      return !isExpired && known.isPresent() && known.get().probe().orElse(false);
    } catch (IOException failed) {
      LOG.debug("Failed to probe the known neighbours: {}", failed.toString());
      return false;
    }
  }

  private void read() throws IOException, InterruptedException {
    var nic = new BalancerDevice(settings.tools()).findNic(settings.nodeAddress());
    known = nic.isEmpty() ? Optional.empty()
        : Optional.of(Neighbours.of(nic.get(), Family.of(settings.nodeAddress()), settings.tools()));
    isExpired = false;
    listener.accept(known);
  }
}
