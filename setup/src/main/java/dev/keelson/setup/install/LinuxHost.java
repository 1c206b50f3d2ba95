package dev.keelson.setup.install;

import dev.keelson.agent.balancer.VirtualAddressCheck;
import dev.keelson.api.http.HostAddress;
import dev.keelson.gotext.HostName;
import dev.keelson.gotext.PortOwner;
import dev.keelson.orchestrator.pki.WholeFile;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** This machine. */
final class LinuxHost implements Host {
  /** The search path of systemd's units. That of a shell may lack the sbin directories. */
  private static final String UNIT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
  private static final int DISCARD_PORT = 9;

  private final long start = SystemTime.nanos();

  @Override
  public boolean isRoot() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream()
        .anyMatch(line -> line.matches("Uid:\t\\d+\t0\t.*"));
  }

  /** Java's own method also resolves the name, which fails or takes long without DNS. */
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
  public boolean hasProgram(String program) {
    return Arrays.stream((UNIT_PATH + ":" + System.getenv().getOrDefault("PATH", "")).split(":", -1))
        .map(directory -> Path.of(directory).resolve(program))
        .anyMatch(file -> file.isAbsolute() && Files.isRegularFile(file) && Files.isExecutable(file));
  }

  @Override
  public Optional<String> listener(InetSocketAddress address) {
    try (var socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(address);
      return Optional.empty();
    } catch (IOException refused) {
      // For any other cause, the program's own error says more.
      return String.valueOf(refused.getMessage()).contains("in use")
          ? Optional.of(PortOwner.of(address.getPort()).orElse("another process")) : Optional.empty();
    }
  }

  @Override
  public void checkUnused(String virtualAddress, String own) {
    VirtualAddressCheck.checkUnused(virtualAddress, own);
  }

  @Override
  public void write(Path file, String text) throws IOException {
    WholeFile.writeSecret(Files.exists(file) ? file.toRealPath() : file, text); // a symbolic link stays one
  }

  @Override
  public Instant now() {
    return SystemTime.CLOCK.instant();
  }

  @Override
  public Duration elapsed() {
    return Duration.ofNanos(SystemTime.nanos() - start);
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }
}
