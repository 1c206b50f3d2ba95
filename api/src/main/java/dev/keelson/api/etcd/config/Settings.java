package dev.keelson.api.etcd.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The complete configuration of a member.
 *
 * @param notices warnings to log, such as flags that have no effect
 */
public record Settings(
    MemberSettings member,
    ClusterSettings cluster,
    ClientSettings client,
    Retention retention,
    Features features,
    CorruptionSettings corruption,
    AuthSettings auth,
    LogSettings log,
    List<String> notices) {
  private static final String NO_EFFECT = " is accepted for compatibility and has no effect";

  /**
   * Features that can be switched on or off.
   *
   * @param handlingTimes whether metrics include the duration of calls, by method
   * @param v2 whether the v2 API is served
   * @param gateway whether the v3 API is served as JSON
   * @param console whether the web console is served
   * @param strictReconfiguration whether to refuse membership changes that would lose the majority
   * @param learnersMax the number of learners at which this member refuses to add another
   */
  public record Features(
      Duration watchProgressInterval, boolean leaseCheckpoints, boolean handlingTimes, boolean v2,
      boolean gateway, boolean console, boolean strictReconfiguration, int learnersMax) {}

  /** What the command line asks for. */
  public sealed interface Request {
    record Start(Settings settings) implements Request {}

    record Help(String text) implements Request {}

    record Version() implements Request {}
  }

  public Settings {
    notices = List.copyOf(notices);
  }

  /** Applies the defaults of a Kubernetes server. {@code repairs} is whether it repairs damaged data itself. */
  public Settings forServer(boolean repairs) {
    return new Settings(
        member, cluster, client, retention, features, corruption.forServer(repairs), auth, log, notices);
  }

  /** Reads flags and environment variables, or the configuration file, with etcd's precedence. */
  public static Request read(List<String> arguments, Map<String, String> environment) throws ConfigException {
    return read(arguments, environment, _ -> Map.of());
  }

  /**
   * Reads the settings for a program that supplies peer certificates; see {@link PeerDefaults}.
   *
   * @param peerKeys maps a data directory to values for the peer TLS flags, which apply if no such flag is set
   */
  public static Request read(
      List<String> arguments, Map<String, String> environment, Function<Path, Map<String, String>> peerKeys)
      throws ConfigException {
    GivenFlags commandLine = CommandLineFlags.parse(arguments);
    FlagValues line = new FlagValues(commandLine.values(), GivenFlags.Source.COMMAND_LINE);
    if (line.bool("help")) {
      return new Request.Help(CommandLineFlags.help());
    }
    if (line.bool("version")) {
      return new Request.Version();
    }
    GivenFlags variables = Environment.read(environment);
    String file = commandLine.values().getOrDefault("config-file", variables.values().getOrDefault("config-file", ""));
    if (!file.isEmpty()) {
      var config = ConfigFile.read(Path.of(file));
      var notices = new ArrayList<>(config.warnings());
      notices.addFirst(
          "the configuration is read from " + file + "; other flags and environment variables are ignored");
      try {
        return new Request.Start(of(config.values().withPeerTlsDefaults(peerKeys), notices));
      } catch (ConfigException invalid) {
        throw config.locate(invalid);
      }
    }
    Environment.refuseConflicts(commandLine, variables);
    new FlagValues(variables.values(), GivenFlags.Source.ENVIRONMENT).check();
    var values = new FlagValues(GivenFlags.union(commandLine, variables), GivenFlags.Source.COMMAND_LINE);
    return new Request.Start(of(values.withPeerTlsDefaults(peerKeys), Environment.unrecognized(environment).stream()
        .map(variable -> "unrecognized environment variable " + variable).toList()));
  }

  private static Features features(FlagValues values, FeatureGates gates) throws ConfigException {
    return new Features(
        values.duration("watch-progress-notify-interval"),
        values.bool("enable-lease-checkpoint") || gates.leaseCheckpoints(),
        values.choice("metrics", List.of("basic", "extensive")).equals("extensive"),
        values.bool("enable-v2"),
        values.bool("enable-grpc-gateway"),
        values.bool("console"),
        values.bool("strict-reconfig-check"),
        (int) values.number("max-learners", 0, Integer.MAX_VALUE));
  }

  private static Settings of(FlagValues values, List<String> firstNotices) throws ConfigException {
    List<String> notices = new ArrayList<>(firstNotices);
    values.check().forEach(flag -> notices.add("the flag --" + flag + NO_EFFECT));
    FeatureGates gates = FeatureGates.read(values);
    gates.ineffective().forEach(gate -> notices.add("the feature gate " + gate + NO_EFFECT));
    gates.unknown().forEach(gate -> notices.add("the feature gate " + gate + " is unknown and is ignored"));
    MemberSettings member = MemberSettings.read(values);
    return new Settings(
        member,
        ClusterSettings.read(values, member.name()),
        ClientSettings.read(values),
        Retention.read(values),
        features(values, gates),
        CorruptionSettings.read(values, gates),
        AuthSettings.read(values),
        LogSettings.read(values),
        notices);
  }
}
