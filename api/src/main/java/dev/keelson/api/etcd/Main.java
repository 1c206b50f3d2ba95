package dev.keelson.api.etcd;

import dev.keelson.api.etcd.answer.ServerVersion;
import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.LogSettings;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.grpcproxy.GrpcProxyCommand;
import dev.keelson.api.etcd.proxy.GatewayCommand;
import dev.keelson.discovery.NameCache;
import dev.keelson.serving.log.Logs;
import dev.keelson.serving.memory.Footprint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@code etcd} program. */
public final class Main {
  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    NameCache.disable();
    try {
      if (args.length > 0 && args[0].equals("gateway")) {
        Footprint.limit(Footprint.Profile.MEMBER);
        System.exit(gateway(List.of(args).subList(1, args.length)));
      }
      if (args.length > 0 && args[0].equals("grpc-proxy")) {
        Footprint.limit(Footprint.Profile.MEMBER);
        System.exit(GrpcProxyCommand.run(List.of(args).subList(1, args.length), Main::announceProxy));
      }
      switch (Settings.read(List.of(args), System.getenv())) {
        case Settings.Request.Help(String text) -> System.out.print(text);
        case Settings.Request.Version _ -> System.out.print(version());
        case Settings.Request.Start(Settings settings) -> serve(settings, List.of(args));
      }
    } catch (ConfigException refused) {
      System.err.println("etcd: " + refused.getMessage());
      System.exit(refused.exitCode());
    }
  }

  private static int gateway(List<String> words) throws ConfigException, InterruptedException {
    if (Settings.read(List.of(), Map.of()) instanceof Settings.Request.Start(Settings defaults)) {
      Logs.start(defaults.log().level(), defaults.log().outputs(), defaults.log().json());
    }
    return GatewayCommand.run(words);
  }

  private static void announceProxy() {
    new Supervisor(System.getenv()).notifyReady();
  }

  private static void serve(Settings settings, List<String> arguments) {
    LogSettings log = settings.log();
    Logs.start(log.level(), log.outputs(), log.json());
    Logger logger = LoggerFactory.getLogger(Main.class);
    logger.atInfo().addKeyValue("args", withoutPasswords(arguments)).log("Running: ");
    settings.notices().forEach(logger::warn);
    Footprint.limit(Footprint.Profile.MEMBER);
    new Program(settings).run();
  }

  /** Masks the values of {@code --discovery-password} and {@code --discovery-user}, which may include a password. */
  static List<String> withoutPasswords(List<String> arguments) {
    var shown = new ArrayList<String>();
    boolean secret = false;
    for (String word : arguments) {
      boolean isSecretFlag = word.startsWith("-") && (word.contains("password") || word.contains("discovery-user"));
      shown.add(isSecretFlag ? word.replaceFirst("=.*", "=***") : secret ? "***" : word);
      secret = isSecretFlag && !word.contains("=");
    }
    return shown;
  }

  /** Returns the four lines that etcd prints; tools read the first one. */
  private static String version() {
    return """
        etcd Version: %s
        Git SHA: not a build of etcd: Keelson, which speaks etcd's API
        Go Version: none: Java %s
        Go OS/Arch: %s/%s
        """.formatted(ServerVersion.SERVER, Runtime.version(), System.getProperty("os.name").toLowerCase(
            Locale.ROOT), System.getProperty("os.arch"));
  }
}
