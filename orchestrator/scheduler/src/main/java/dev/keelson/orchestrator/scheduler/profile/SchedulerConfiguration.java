package dev.keelson.orchestrator.scheduler.profile;

import dev.keelson.orchestrator.scheduler.plugin.Profile;
import dev.keelson.orchestrator.types.kubescheduler.v1.KubeSchedulerConfiguration;
import dev.keelson.orchestrator.types.kubescheduler.v1.KubeSchedulerProfile;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A {@code KubeSchedulerConfiguration} of kubescheduler.config.k8s.io/v1.
 *
 * @param profiles the profiles by {@code schedulerName}
 * @param kubeconfig the path in {@code clientConnection.kubeconfig}, if set
 */
public record SchedulerConfiguration(SequencedMap<String, Profile> profiles, Duration backoffMin, Duration backoffMax,
    boolean leaderElect, Optional<String> kubeconfig) {
  static final String DEFAULT_NAME = "default-scheduler";

  private static final String GROUP = "kubescheduler.config.k8s.io/";
  private static final String KIND = "KubeSchedulerConfiguration";
  private static final int BACKOFF_MIN_SECONDS = 1;
  private static final int BACKOFF_MAX_SECONDS = 10;

  /** The empty configuration that is used when no file is given. */
  public static final KubeSchedulerConfiguration DEFAULT_FILE =
      KubeSchedulerConfiguration.empty().setApiVersion(GROUP + "v1").setKind(KIND);

  public static SchedulerConfiguration defaults() {
    return read(DEFAULT_FILE);
  }

  /** Returns warnings about ignored settings. Earlier releases accepted them, so they are not errors. */
  public static List<String> warnings(KubeSchedulerConfiguration file) {
    return IgnoredSettings.of(file.json());
  }

  /** Reads a configuration, and throws {@link BadConfiguration} if it is invalid. */
  public static SchedulerConfiguration read(KubeSchedulerConfiguration written) {
    var file = KubeSchedulerConfiguration.of(Coercion.of(written));
    if (!file.kind().equals(KIND) || !file.apiVersion().startsWith(GROUP)) {
      throw new BadConfiguration("kind", "must be " + KIND + " of " + GROUP + "v1");
    }
    var min = seconds("podInitialBackoffSeconds", file.podInitialBackoffSeconds().orElse(BACKOFF_MIN_SECONDS));
    var max = seconds("podMaxBackoffSeconds", file.podMaxBackoffSeconds().orElse(BACKOFF_MAX_SECONDS));
    if (max.compareTo(min) < 0) {
      throw new BadConfiguration("podMaxBackoffSeconds", "must be greater than or equal to podInitialBackoffSeconds");
    }
    var kubeconfig = file.clientConnection().kubeconfig();
    return new SchedulerConfiguration(profiles(file), min, max, file.leaderElection().leaderElect().orElse(true),
        kubeconfig.isEmpty() ? Optional.empty() : Optional.of(kubeconfig));
  }

  private static SequencedMap<String, Profile> profiles(KubeSchedulerConfiguration file) {
    var percent = file.percentageOfNodesToScore().orElse(0);
    if (percent < 0 || percent > 100) {
      throw new BadConfiguration("percentageOfNodesToScore", "not in valid range [0-100]");
    }
    var profiles = new LinkedHashMap<String, Profile>();
    for (var each : file.profiles()) {
      var name = each.schedulerName().orElse(DEFAULT_NAME);
      if (profiles.put(name, ProfileReader.read(each, name, percent)) != null) {
        throw new BadConfiguration("profiles", "duplicate value: \"" + name + "\"");
      }
    }
    if (profiles.isEmpty()) {
      profiles.put(DEFAULT_NAME, ProfileReader.read(KubeSchedulerProfile.ABSENT, DEFAULT_NAME, percent));
    }
    return profiles;
  }

  private static Duration seconds(String field, long seconds) {
    if (seconds < 1) {
      throw new BadConfiguration(field, "must be greater than 0");
    }
    return Duration.ofSeconds(seconds);
  }
}
