package dev.keelson.api.etcd.proxy;

import dev.keelson.base.GoDuration;
import dev.keelson.base.time.SystemTime;
import dev.keelson.discovery.Discovery;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Runs the command {@code etcd gateway start}, on the main thread. */
public final class GatewayCommand {
  private static final String HELP = """
      Usage:    etcd gateway start [flags]
                Run a TCP proxy that forwards client connections to etcd members, round-robin

        --listen-addr=127.0.0.1:23790   address to listen on
        --endpoints=127.0.0.1:2379      comma-separated addresses of the members
        --discovery-srv=                DNS domain whose SRV records list the members; overrides --endpoints
        --discovery-srv-name=           suffix of the SRV service name
        --insecure-discovery            trust the SRV records without verifying the members' certificates
        --trusted-ca-file=              CA certificate file for verifying the discovered members
        --retry-delay=60s               time to wait before retrying a member after a failed connection
      """;

  /** The only flag that needs no value. */
  private static final String INSECURE = "insecure-discovery";

  private static final Pattern ADDRESS = Pattern.compile("(?:\\w+://)?(.+:\\d{1,5})/?");

  private GatewayCommand() {}

  /** An invalid command line. The message includes the remedy. */
  static final class UsageException extends Exception {
    private UsageException(String text) {
      super(text);
    }
  }

  /** Runs the gateway with the arguments after {@code gateway}. Returns the exit code if it cannot run. */
  public static int run(List<String> args) throws InterruptedException {
    if (args.isEmpty() || args.getFirst().equals("help") || args.contains("--help") || args.contains("-h")) {
      System.out.print(HELP);
      return 0;
    }
    try {
      serve(flags(args));
      return 0;
    } catch (UsageException | IOException refused) {
      System.err.println("etcd gateway: " + refused.getMessage());
      return 1;
    }
  }

  private static void serve(Map<String, String> flags) throws UsageException, IOException, InterruptedException {
    String listen = address(flags.getOrDefault("listen-addr", ""));
    List<String> endpoints = new ArrayList<>();
    for (String endpoint : discovered(flags)) {
      endpoints.add(address(endpoint));
    }
    var pause = GoDuration.tryParse(flags.getOrDefault("retry-delay", ""))
        .orElseThrow(() -> new UsageException("--retry-delay must be a duration, such as 60s or 1m30s"));
    var members = new MemberDialer(endpoints, pause, SystemTime.CLOCK);
    int colon = listen.lastIndexOf(':');
    var address = new InetSocketAddress(listen.substring(0, colon), Integer.parseInt(listen.substring(colon + 1)));
    try (TcpProxy proxy = TcpProxy.open(address, members)) {
      LoggerFactory.getLogger(GatewayCommand.class).info("ready to proxy client requests to {}", endpoints);
      proxy.run();
    }
  }

  /** Returns the endpoints in the domain's SRV records if there are any, else those of {@code --endpoints}. */
  private static List<String> discovered(Map<String, String> flags) throws IOException {
    var domain = flags.getOrDefault("discovery-srv", "");
    var srvEndpoints = List.<Discovery.Place>of();
    if (!domain.isEmpty()) {
      srvEndpoints = new Discovery(domain, flags.getOrDefault("discovery-srv-name", "")).clients();
      if (!flags.getOrDefault(INSECURE, "").equals("true")) {
        srvEndpoints = new CertificateCheck(domain, flags.getOrDefault("trusted-ca-file", ""))
            .filterVerified(srvEndpoints);
      }
    }
    return srvEndpoints.isEmpty()
        ? List.of(flags.getOrDefault("endpoints", "").split(",", -1))
        : srvEndpoints.stream().map(Discovery.Place::url).toList();
  }

  /** As in etcd, flags may come before and after the verb, and endpoints that are given several times add up. */
  static Map<String, String> flags(List<String> args) throws UsageException {
    var flags = new HashMap<>(Map.of(
        "listen-addr", "127.0.0.1:23790", "endpoints", "", "retry-delay", "60s",
        "discovery-srv", "", "discovery-srv-name", "", "trusted-ca-file", "", INSECURE, "false"));
    var endpoints = new StringJoiner(",").setEmptyValue("127.0.0.1:2379");
    boolean hasVerb = false;
    for (int i = 0; i < args.size(); i++) {
      String word = args.get(i);
      if (!hasVerb && !word.startsWith("-")) {
        if (!word.equals("start")) {
          throw new UsageException("unknown command \"" + word + "\"; use 'etcd gateway start'");
        }
        hasVerb = true;
        continue;
      }
      int equals = word.indexOf('=');
      String name = (equals < 0 ? word : word.substring(0, equals)).replaceFirst("^--?", "");
      if (!word.startsWith("-") || !flags.containsKey(name)) {
        throw new UsageException("unknown flag: " + word + "; see 'etcd gateway --help'");
      }
      if (equals < 0 && name.equals(INSECURE)) {
        flags.put(name, "true");
        continue;
      }
      if (equals < 0 && i + 1 == args.size()) {
        throw new UsageException("flag needs an argument: " + word);
      }
      String value = equals < 0 ? args.get(++i) : word.substring(equals + 1);
      flags.put(name, value);
      if (name.equals("endpoints")) {
        endpoints.add(value);
      }
    }
    if (!hasVerb) {
      throw new UsageException("missing command; use 'etcd gateway start'");
    }
    flags.put("endpoints", endpoints.toString());
    return flags;
  }

  private static String address(String text) throws UsageException {
    var address = ADDRESS.matcher(text);
    if (!address.matches()) {
      throw new UsageException("\"" + text + "\" is not a valid address; use HOST:PORT, such as 127.0.0.1:2379");
    }
    return address.group(1);
  }
}
