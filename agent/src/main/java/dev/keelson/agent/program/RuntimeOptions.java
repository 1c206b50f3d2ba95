package dev.keelson.agent.program;

import dev.keelson.agent.runtime.containerd.DropIns;
import dev.keelson.agent.runtime.gc.GarbageCollectionSettings;
import dev.keelson.agent.runtime.gc.ImageGcThresholds;
import dev.keelson.agent.runtime.gc.ImageLifetime;
import dev.keelson.agent.runtime.gc.LogRotation;
import dev.keelson.base.GoDuration;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.types.kubelet.v1beta1.KubeletConfiguration;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.serving.flag.DurationConverter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The agent's flags for containers, images and logs, with kubelet's names and defaults. */
public final class RuntimeOptions {
  private static final String VERIFY_PULLED = "NeverVerifyPreloadedImages";

  @Option(names = "--containerd-config-dir", paramLabel = "DIRECTORY",
      description = "Directory of *.toml files to merge into the configuration of the agent's own containerd, for"
          + " example runtimes for RuntimeClasses (default: ${DEFAULT-VALUE}, if it exists).")
  private Path dropInDirectory = DropIns.DEFAULT_DIRECTORY;

  @Option(names = "--seccomp-default",
      description = "Use the RuntimeDefault seccomp profile for containers that do not specify one (default: false).")
  private boolean seccompDefault;

  @Option(names = "--image-pull-credentials-verification-policy", paramLabel = "POLICY",
      converter = VerificationPolicy.class,
      description = "With NeverVerify, any pod may use an image that another pod has pulled with a pull secret"
          + " (default: ${DEFAULT-VALUE}).")
  private String verification = VERIFY_PULLED;

  @Option(names = "--image-gc-high-threshold", paramLabel = "PERCENT", converter = Percent.class,
      description = "Disk usage at which unused images are removed; 100 turns this off (default: ${DEFAULT-VALUE}).")
  private int imageHigh = ImageGcThresholds.DEFAULT.high();

  @Option(names = "--image-gc-low-threshold", paramLabel = "PERCENT", converter = Percent.class,
      description = "Disk usage down to which unused images are removed (default: ${DEFAULT-VALUE}).")
  private int imageLow = ImageGcThresholds.DEFAULT.low();

  @Option(names = "--minimum-image-ttl-duration", paramLabel = "DURATION", converter = Age.class,
      description = "Minimum age of an image before it can be removed (default: 2m).")
  private Duration imageAgeMin = ImageLifetime.DEFAULT.min();

  @Option(names = "--image-maximum-gc-age", paramLabel = "DURATION", converter = Age.class,
      description = "Remove images that have been unused for this long, for example 168h (default: 0s, never).")
  private Duration imageAgeMax = ImageLifetime.DEFAULT.max();

  @Option(names = "--container-log-max-size", paramLabel = "QUANTITY", defaultValue = "10Mi", converter = Size.class,
      description = "Size at which a container's log file is rotated (default: ${DEFAULT-VALUE}).")
  private String logSize = "10Mi";

  @Option(names = "--container-log-max-files", paramLabel = "COUNT", converter = FileCount.class,
      description = "Number of log files kept for each container, at least 2 (default: ${DEFAULT-VALUE}).")
  private int logFiles = 5;

  /** Checks the flags against each other, and throws a {@link UserError} that names them. */
  public void validate() {
    if (imageLow >= imageHigh) {
      throw new UserError("--image-gc-low-threshold (" + imageLow + ") must be less than --image-gc-high-threshold ("
          + imageHigh + ")");
    }
    if (!imageAgeMax.isZero() && imageAgeMax.compareTo(imageAgeMin) <= 0) {
      throw new UserError("--image-maximum-gc-age (" + GoDuration.format(imageAgeMax)
          + ") must be greater than --minimum-image-ttl-duration (" + GoDuration.format(imageAgeMin) + ")");
    }
  }

  /** Reads the drop-ins. {@code ownContainerd} is false with {@code --runtime-endpoint}. */
  public DropIns dropIns(boolean ownContainerd) throws IOException {
    var dropIns = DropIns.read(dropInDirectory);
    if (!ownContainerd && !dropIns.paths().isEmpty()) {
      throw new IOException(dropIns.paths().getFirst() + " configures the agent's own containerd and would have no"
          + " effect with --runtime-endpoint: move its settings to that runtime's configuration, or remove the flag");
    }
    return dropIns;
  }

  boolean seccompDefault() {
    return seccompDefault;
  }

  boolean verifiesPulls() {
    return verification.equals(VERIFY_PULLED);
  }

  GarbageCollectionSettings gcSettings(Path logs, Path reserve) {
    return new GarbageCollectionSettings(new LogRotation(Quantity.parse(logSize).value(), logFiles),
        new ImageGcThresholds(imageHigh, imageLow), new ImageLifetime(imageAgeMin, imageAgeMax), logs, reserve);
  }

  /** Adds the values to the {@code kubeletconfig} of {@code /configz}. */
  void describe(KubeletConfiguration configuration) {
    configuration.setSeccompDefault(seccompDefault).setImagePullCredentialsVerificationPolicy(verification)
        .setImageGCHighThresholdPercent(imageHigh).setImageGCLowThresholdPercent(imageLow)
        .setImageMinimumGCAge(GoDuration.format(imageAgeMin))
        .setImageMaximumGCAge(GoDuration.format(imageAgeMax))
        .setContainerLogMaxSize(logSize).setContainerLogMaxFiles(logFiles);
  }

  static final class VerificationPolicy implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (!text.equals(VERIFY_PULLED) && !text.equals("NeverVerify")) {
        throw new TypeConversionException("give " + VERIFY_PULLED + " or NeverVerify");
      }
      return text;
    }
  }

  static final class Percent implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      if (!text.matches("\\d{1,2}|100")) {
        throw new TypeConversionException("give a whole number from 0 to 100, without a percent sign");
      }
      return Integer.valueOf(text);
    }
  }

  static final class Age extends DurationConverter {
    Age() {
      super(_ -> true, "give a duration such as 90s, 2m or 168h; the largest unit is h");
    }
  }

  static final class Size implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      try {
        // "10m" is a hundredth of a byte.
        if (Quantity.parse(text).value() > 0 && !text.matches(".*[mun]")) {
          return text;
        }
      } catch (InvalidValue _) {
        // Reported below.
      }
      throw new TypeConversionException("give a positive size such as 512Ki, 10Mi or 1Gi");
    }
  }

  static final class FileCount implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < 2) {
        throw new TypeConversionException("give a whole number of at least 2");
      }
      return Integer.valueOf(text);
    }
  }
}
