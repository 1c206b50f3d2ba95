package dev.keelson.setup.install;

import dev.keelson.agent.network.balancer.VirtualAddressCheck;
import dev.keelson.base.HostName;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.serving.http.HostAddress;
import dev.keelson.setup.check.LinuxProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The {@link Host} of the real machine. */
final class LinuxHost extends LinuxProbe implements Host {
  private static final int DISCARD_PORT = 9;

  private final long start = SystemTime.CLOCK.monotonicNanos();

  /** Avoids InetAddress.getLocalHost, whose name lookup fails or is slow without DNS. */
  @Override
  public String hostName() throws IOException {
    return HostName.read();
  }

  @Override
  public List<String> addresses() throws IOException {
    var addresses = new ArrayList<String>();
    for (var device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
      if (device.isUp()) {
        for (var address : Collections.list(device.getInetAddresses())) {
          usable(address).ifPresent(addresses::add);
        }
      }
    }
    return addresses;
  }

  private static Optional<String> usable(InetAddress address) throws IOException {
    return address.isLoopbackAddress() || address.isLinkLocalAddress() || address.isAnyLocalAddress()
        ? Optional.empty() : Optional.of(IpSyntax.text(InetAddress.getByAddress(address.getAddress()))); // no scope
  }

  @Override
  public Optional<String> addressTowards(Optional<String> destination) {
    try (var socket = new DatagramSocket()) {
      if (destination.isEmpty()) {
        return usable(InetAddress.getByName(HostAddress.advertised("0.0.0.0")));
      }
      socket.connect(new InetSocketAddress(destination.get(), DISCARD_PORT)); // selects a route; sends nothing
      return usable(socket.getLocalAddress());
    } catch (IOException | UncheckedIOException noRoute) {
      return Optional.empty();
    }
  }

  @Override
  public void checkUnused(String virtualAddress, String own) {
    VirtualAddressCheck.checkUnused(virtualAddress, own);
  }

  @Override
  public void write(Path file, String text) throws IOException {
    AtomicFile.writeSecret(Files.exists(file) ? file.toRealPath() : file, text); // preserves a symlink
  }

  @Override
  public Instant now() {
    return SystemTime.CLOCK.instant();
  }

  @Override
  public Duration elapsed() {
    return Duration.ofNanos(SystemTime.CLOCK.monotonicNanos() - start);
  }

  @Override
  public Time monotonicClock() {
    return SystemTime.CLOCK;
  }
}
