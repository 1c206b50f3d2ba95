package dev.keelson.setup.check;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.GoDialer;
import dev.keelson.base.PortOwner;
import dev.keelson.base.file.SearchPath;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.join.ClusterDiscovery;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Probes the real machine. Stateless. */
public class LinuxProbe implements Probe {
  /** The search path of systemd's units. That of a shell may lack the sbin directories. */
  private static final String UNIT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  /** Long enough for a program's start on a very slow machine. */
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);
  /** For adjtimex(2): a buffer size that fits struct timex, and the result for an unsynchronised clock. */
  private static final int TIMEX_BYTES = 256;
  private static final int TIME_ERROR = 5;

  @Override
  public boolean isRoot() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream()
        .anyMatch(line -> line.matches("Uid:\t\\d+\t0\t.*"));
  }

  @Override
  public boolean hasProgram(String program) {
    return find(program).isPresent();
  }

  private static Optional<Path> find(String program) {
    return SearchPath.find(program, UNIT_PATH + ":" + System.getenv().getOrDefault("PATH", ""));
  }

  @Override
  public Optional<String> output(String... command) throws InterruptedException {
    var program = find(command[0]);
    if (program.isEmpty()) {
      return Optional.empty();
    }
    var words = new ArrayList<>(List.of(command));
    words.set(0, program.get().toString());
    try {
      return Optional.of(Tools.HOST.withTimeout(COMMAND_TIMEOUT).run(words.toArray(String[]::new)));
    } catch (ToolFailure _) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<String> portOwner(InetSocketAddress address) {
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
  public Disk disk(Path path) throws IOException {
    var store = Files.getFileStore(path);
    return new Disk(store.type(), store.getTotalSpace(), store.getUsableSpace());
  }

  @Override
  @SuppressWarnings("restricted") // timedatectl would need D-Bus; the launcher enables native access
  public boolean isClockSynchronized() throws IOException {
    var linker = Linker.nativeLinker();
    int state;
    try (var arena = Arena.ofConfined()) {
      // With all fields zero, the call only reads.
      state = (int) linker.downcallHandle(linker.defaultLookup().findOrThrow("adjtimex"),
          FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS))
          .invokeExact(arena.allocate(TIMEX_BYTES, Long.BYTES));
    } catch (Throwable failed) {
      throw new IOException("cannot call adjtimex: " + failed, failed);
    }
    if (state < 0) {
      throw new IOException("cannot read the clock's state: adjtimex failed");
    }
    return state != TIME_ERROR;
  }

  @Override
  public Reach connect(String host, int port) {
    try (var _ = GoDialer.connect(host, port, CONNECT_TIMEOUT)) {
      return Reach.OPEN;
    } catch (UnknownHostException _) {
      return Reach.UNKNOWN_HOST;
    } catch (IOException failed) {
      return String.valueOf(failed.getMessage()).contains("refused") ? Reach.REFUSED : Reach.BLOCKED;
    }
  }

  @Override
  public Optional<Duration> clockAhead(String url) throws InterruptedException {
    return ClusterDiscovery.clockAhead(url, SystemTime.CLOCK);
  }
}
