package dev.keelson.agent.network.dns;

import dev.keelson.agent.linux.MachineProcesses;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.pod.environment.NodeResolvers;
import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * The main program of the DNS server's process. It outlives the agent that has started it, and exits when the server of
 * the next agent has taken over. Its standard input is the {@link RecordFeed}.
 */
public final class DnsProgram {
  /** The output line that reports that the server is listening. */
  static final String LISTENING = "listening";
  /** The output line that reports that the server knows all services. */
  static final String READY = "ready";
  private static final Duration EXIT_GRACE = Duration.ofSeconds(1);

  private DnsProgram() {}

  /** Returns the arguments for {@link #run}. */
  static List<String> arguments(DnsSettings settings, Path handover) {
    return List.of(handover.toString(), settings.domain(), settings.address().getAddress().getHostAddress(),
        Integer.toString(settings.address().getPort()), settings.resolvers().path());
  }

  /** Serves DNS until a successor has taken over. */
  public static void run(Class<?> main, String[] args, InstantSource clock) {
    // A server with a dead thread would go unnoticed. After an exit, the agent starts a new one.
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> exit(failure));
    var handover = Path.of(args[0]);
    var predecessors = DnsRemoval.servers(main, handover);
    var settings = new DnsSettings(new InetSocketAddress(InetAddress.ofLiteral(args[2]), Integer.parseInt(args[3])),
        args[1], NodeResolvers.of(args[4]), Tools.HOST);
    try (var dns = ClusterDns.start(settings.address(), settings.domain(), new UpstreamServers(settings, clock),
            System.in, clock, new SecureRandom());
        var successor = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      // A successor also sends SIGTERM.
      Runtime.getRuntime().addShutdownHook(Threads.platformFactory("dns shutdown").newThread(() -> close(dns)));
      stop(handover);
      successor.bind(UnixDomainSocketAddress.of(handover));
      System.out.println(LISTENING);
      var _ = dns.ready().thenRun(() -> System.out.println(READY));
      terminate(predecessors);
      successor.accept().close();
    } catch (IOException | InterruptedException failed) {
      exit(failed);
    }
  }

  private static void close(ClusterDns dns) {
    try {
      dns.close();
    } catch (IOException failed) {
      exit(failed);
    }
  }

  /** Kills earlier servers: a hung one ignores the handover, and would still get half of all queries. */
  private static void terminate(List<ProcessHandle> predecessors) throws InterruptedException {
    try {
      MachineProcesses.terminate(predecessors, EXIT_GRACE);
    } catch (IOException stuck) {
      System.out.println(stuck); // Half of the answers are better than none.
    }
  }

  private static void exit(Throwable failure) {
    System.out.println(failure);
    Runtime.getRuntime().halt(1);
  }

  /** Tells the server that listens at this Unix socket to exit, if there is one. */
  public static void stop(Path handover) throws IOException {
    try {
      SocketChannel.open(UnixDomainSocketAddress.of(handover)).close();
    } catch (IOException absent) {
      // No server runs; one that was killed leaves its socket behind.
    }
    Files.deleteIfExists(handover);
  }
}
