package dev.keelson.api.etcd.auth;

import dev.keelson.base.time.SystemTime;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tests whether an address belongs to this machine. Thread-safe. */
final class OwnAddresses implements Predicate<InetAddress> {
  /** Listing the interfaces is too slow for each call, and a virtual address can move to another machine. */
  private static final long AGE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  private record Listing(Set<InetAddress> addresses, long nanos) {}

  private final SystemTime time = SystemTime.CLOCK;
  private volatile @Nullable Listing last;

  @Override
  public boolean test(InetAddress address) {
    if (address.isLoopbackAddress()) {
      return true;
    }
    long now = time.monotonicNanos();
    Listing listing = last;
    if (listing == null || now - listing.nanos() > AGE_NANOS_MAX) {
      listing = new Listing(list(), now);
      last = listing;
    }
    return listing.addresses().contains(address);
  }

  /** Omits link-local addresses, because a machine on another link may have the same address. */
  private static Set<InetAddress> list() {
    try {
      return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLinkLocalAddress()).collect(Collectors.toSet());
    } catch (SocketException _) {
      return Set.of(); // then only loopback counts as this machine
    }
  }
}
