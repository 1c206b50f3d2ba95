package dev.keelson.agent.program;

import dev.keelson.agent.fencing.WatchdogDevice;
import dev.keelson.agent.node.join.ServingCertificate.Requests;
import dev.keelson.base.GoDuration;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.serving.flag.DurationConverter.Period;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The agent's flags for its health port, its serving certificate, and the shutdown and reset of its machine. */
public final class LifecycleFlags {
  @Option(names = "--healthz-port", paramLabel = "PORT", defaultValue = "10248", converter = Port.class,
      description = "Port of the plain HTTP endpoint /healthz; 0 disables it (default: ${DEFAULT-VALUE}).")
  private int healthPort;

  @Option(names = "--healthz-bind-address", paramLabel = "ADDRESS", defaultValue = "127.0.0.1",
      converter = Address.class, description = "IP address on which /healthz is served (default: ${DEFAULT-VALUE}).")
  private InetAddress healthAddress = InetAddress.getLoopbackAddress();

  @Option(names = "--shutdown-grace-period", paramLabel = "DURATION", defaultValue = "60s", converter = Period.class,
      description = "Total time for pods to stop when systemd reboots or powers off the machine; 0s disables the"
          + " graceful node shutdown (default: ${DEFAULT-VALUE}).")
  private Duration total = Duration.ZERO;

  @Option(names = "--shutdown-grace-period-critical-pods", paramLabel = "DURATION", converter = Period.class,
      description = "Part of --shutdown-grace-period that is reserved for critical pods, which stop last (default: a"
          + " quarter of it).")
  private @Nullable Duration critical;

  @Option(names = "--rotate-server-certificates", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true",
      description = "Request the serving certificate for --port from the cluster and renew it, instead of using a"
          + " self-signed one (default: true, unless the user in --kubeconfig is not this node).")
  private @Nullable Boolean rotates;

  @Option(names = "--fencing-watchdog", paramLabel = "DEVICE", defaultValue = WatchdogDevice.AUTO,
      converter = Device.class,
      description = "Watchdog that resets the machine if fenced pods cannot be stopped: a device, none, or auto for"
          + " /dev/watchdog0 if it is usable (default: ${DEFAULT-VALUE}).")
  private String watchdog = WatchdogDevice.AUTO;

  @Option(names = "--offline-start", paramLabel = "BOOL", arity = "0..1", fallbackValue = "true", defaultValue = "true",
      description = "Keep this node's pods, their ConfigMaps and Secrets, and the Services in an encrypted file, and"
          + " start stateless pods from it if no API server is reachable after a boot (default: ${DEFAULT-VALUE}).")
  private boolean offlineStart = true;

  /** The longest grace periods of the two groups of pods. */
  public record GracePeriods(Duration ordinary, Duration critical) {}

  boolean startsOffline() {
    return offlineStart;
  }

  Requests certificateRequests() {
    return rotates == null ? Requests.AS_NODE_USER : rotates ? Requests.ALWAYS : Requests.NEVER;
  }

  String watchdog() {
    return watchdog;
  }

  Optional<InetSocketAddress> health() {
    return healthPort == 0 ? Optional.empty() : Optional.of(new InetSocketAddress(healthAddress, healthPort));
  }

  /** Returns empty if the graceful shutdown is disabled. Throws a {@link UserError} if the flags conflict. */
  public Optional<GracePeriods> gracePeriods() {
    var last = critical == null ? total.dividedBy(4) : critical;
    if (last.compareTo(total) > 0) {
      throw new UserError("--shutdown-grace-period-critical-pods (" + GoDuration.format(last) + ") is a part of"
          + " --shutdown-grace-period (" + GoDuration.format(total) + ") and cannot be longer: change one of them");
    }
    return total.isZero() ? Optional.empty() : Optional.of(new GracePeriods(total.minus(last), last));
  }

  static final class Port implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 65_535) {
        throw new TypeConversionException("\"" + text + "\" is not a port: give a number from 0 to 65535");
      }
      return Integer.valueOf(text);
    }
  }

  static final class Device implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (!text.equals(WatchdogDevice.AUTO) && !text.equals(WatchdogDevice.NONE) && !text.startsWith("/dev/")) {
        throw new TypeConversionException("\"" + text + "\" is not auto, none or a device such as /dev/watchdog1");
      }
      return text;
    }
  }

  static final class Address implements ITypeConverter<InetAddress> {
    @Override
    public InetAddress convert(String text) {
      if (IpSyntax.parse(text).isEmpty()) {
        throw new TypeConversionException("\"" + text + "\" is not an IP address such as 127.0.0.1");
      }
      return InetAddress.ofLiteral(text);
    }
  }
}
