package dev.keelson.agent.eviction;

import dev.keelson.agent.node.machine.Resource;
import dev.keelson.base.GoDuration;
import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** kubelet's flags for eviction. */
public final class EvictionFlags {
  @Option(names = "--eviction-hard", paramLabel = "SIGNAL<AMOUNT,...", defaultValue = Threshold.DEFAULT_HARD,
      description = "Thresholds of free resources below which pods are evicted at once (default: ${DEFAULT-VALUE}).")
  private String hard = Threshold.DEFAULT_HARD;

  @Option(names = "--eviction-soft", paramLabel = "SIGNAL<AMOUNT,...",
      description = "Thresholds below which pods are evicted after a grace period, for example memory.available<1.5Gi.")
  private String soft = "";

  @Option(names = "--eviction-soft-grace-period", paramLabel = "SIGNAL=TIME", split = ",",
      description = "How long each soft threshold must be crossed before a pod is evicted, for example"
          + " memory.available=1m30s.")
  private Map<String, String> softGrace = Map.of();

  @Option(names = "--eviction-max-pod-grace-period", paramLabel = "SECONDS", defaultValue = "0",
      description = "Upper limit of a pod's termination grace period in a soft eviction; negative for no limit"
          + " (default: ${DEFAULT-VALUE}).")
  private int podGraceMax;

  @Option(names = "--eviction-minimum-reclaim", paramLabel = "SIGNAL=AMOUNT", split = ",",
      description = "Amount to reclaim beyond a crossed threshold, for example imagefs.available=2Gi.")
  private Map<String, String> reclaim = Map.of();

  @Option(names = "--eviction-pressure-transition-period", paramLabel = "TIME", defaultValue = "5m",
      description = "How long a pressure condition remains after the shortage is over (default: ${DEFAULT-VALUE}).")
  private String transition = "5m";

  /** Parses the flags. Throws a {@link UserError} whose message begins with the invalid flag. */
  public EvictionPolicy policy() {
    var graces = bySignal("--eviction-soft-grace-period", softGrace, EvictionFlags::parseDuration,
        "a duration such as 1m30s");
    var softThresholds = thresholds("--eviction-soft", soft);
    for (var threshold : softThresholds) {
      if (!graces.containsKey(threshold.resource())) {
        var signal = Threshold.signal(threshold.resource());
        throw new UserError("--eviction-soft: " + signal + " has no grace period: add, for example,"
            + " --eviction-soft-grace-period=" + signal + "=1m30s");
      }
    }
    var period = parseDuration(transition).orElseThrow(() -> new UserError(
        "--eviction-pressure-transition-period: " + GoQuote.quote(transition) + " is not a duration such as 5m"));
    return new EvictionPolicy(thresholds("--eviction-hard", hard), softThresholds, graces,
        bySignal("--eviction-minimum-reclaim", reclaim, Amount::parse, "an amount such as 500Mi or 5%"), podGraceMax,
        period);
  }

  private static Optional<Duration> parseDuration(String text) {
    return GoDuration.tryParse(text).filter(time -> !time.isNegative());
  }

  private static List<Threshold> thresholds(String flag, String text) {
    try {
      return Threshold.parse(text);
    } catch (IllegalArgumentException wrong) {
      throw new UserError(flag + ": " + wrong.getMessage(), wrong);
    }
  }

  private static <T> Map<Resource, T> bySignal(String flag, Map<String, String> texts,
      Function<String, Optional<T>> parser, String expected) {
    var values = new EnumMap<Resource, T>(Resource.class);
    texts.forEach((signal, text) -> {
      var resource = Threshold.SIGNALS.get(signal.strip());
      if (resource == null) {
        throw new UserError(flag + ": " + GoQuote.quote(signal) + " is not an eviction signal: use one of "
            + String.join(", ", new TreeSet<>(Threshold.SIGNALS.keySet())));
      }
      values.put(resource, parser.apply(text.strip()).orElseThrow(
          () -> new UserError(flag + ": " + GoQuote.quote(text) + " for " + signal + " is not " + expected)));
    });
    return values;
  }
}
