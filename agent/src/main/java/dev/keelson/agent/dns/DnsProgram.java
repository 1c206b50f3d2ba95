package dev.keelson.agent.dns;

import dev.keelson.agent.tool.Tools;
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
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/**
 * The process that serves DNS. It outlives the agent that has started it, and exits when the server of the next agent
 * has taken over. Its standard input is the {@link RecordFeed}.
 */
public final class DnsProgram {
  /** The line of output which says that the server answers. */
  static final String READY = "ready";

  private DnsProgram() {}

  /** The arguments of {@link #run}. */
  static List<String> arguments(DnsSettings settings, Path handover) {
    return Stream.concat(Stream.of(handover.toString(), settings.domain()),
        Stream.concat(Stream.of(settings.address()), settings.upstreams().stream())
            .map(server -> server.getAddress().getHostAddress() + "#" + server.getPort())).toList();
  }

  /** Returns when a successor has taken over. */
  public static void run(String[] args, InstantSource clock) {
    // Half a server would go unnoticed. After an exit, the agent starts a new one.
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> exit(failure));
    var servers = Stream.of(args).skip(2).map(text -> text.split("#", 2))
        .map(halves -> new InetSocketAddress(InetAddress.ofLiteral(halves[0]), Integer.parseInt(halves[1]))).toList();
    var settings = new DnsSettings(servers.getFirst(), args[1], servers.subList(1, servers.size()), Tools.HERE);
    var handover = Path.of(args[0]);
    try (var _ = ClusterDns.start(settings, System.in, clock, new SecureRandom());
        var successor = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      stop(handover);
      successor.bind(UnixDomainSocketAddress.of(handover));
      System.out.println(READY);
      successor.accept().close();
    } catch (IOException failed) {
      exit(failed);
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
