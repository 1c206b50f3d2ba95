package dev.keelson.api.etcd.grpcproxy;

import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.base.worker.Threads;
import dev.keelson.serving.log.Logs;
import java.io.IOException;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Runs the command {@code etcd grpc-proxy start}. */
public final class GrpcProxyCommand {
  private GrpcProxyCommand() {}

  /**
   * Runs the proxy, and returns the exit code if it fails or only prints help.
   *
   * @param words the arguments after {@code grpc-proxy}
   * @param ready runs when clients can connect
   */
  public static int run(List<String> words, Runnable ready) {
    if (words.isEmpty() || words.getFirst().equals("help") || words.contains("--help") || words.contains("-h")) {
      System.out.print(ProxyFlags.help());
      return 0;
    }
    try {
      Logs.start(ProxyFlags.parse(words).debug ? "debug" : "info", List.of("stderr"), true);
      var proxy = GrpcProxy.start(words);
      Runtime.getRuntime().addShutdownHook(Threads.platformFactory("stop").newThread(proxy::close));
      var log = LoggerFactory.getLogger(GrpcProxyCommand.class);
      log.atInfo().addKeyValue("address", proxy.address().getHostString() + ":" + proxy.address().getPort())
          .log("started gRPC proxy");
      ready.run();
      log.error("the event loop of the watches failed", proxy.awaitFault());
    } catch (ConfigException | IOException refused) {
      System.err.println("etcd grpc-proxy: " + refused.getMessage());
    }
    return 1;
  }
}
