package dev.keelson.agent.program;

import dev.keelson.agent.cgroup.CgroupDriver;
import dev.keelson.agent.node.machine.Reserve;
import dev.keelson.orchestrator.types.kubelet.v1beta1.KubeletConfiguration;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags of {@code keelson agent} for the cgroups of pods. */
final class CgroupFlags {
  @Option(names = "--kube-reserved", paramLabel = "RESOURCE=QUANTITY", split = ",",
      converter = {ResourceName.class, Amount.class},
      description = "Resources reserved for Keelson and the container runtime, in addition to --system-reserved: cpu,"
          + " memory, ephemeral-storage or pid, for example cpu=200m,memory=1Gi.")
  private Map<String, String> kubeReserved = Map.of();

  @Option(names = "--cgroup-driver", paramLabel = "DRIVER", converter = Driver.class,
      description = "Cgroup driver: cgroupfs or systemd (default: systemd if it is the init system, otherwise cgroupfs;"
          + " with --runtime-endpoint, the driver of that runtime).")
  private @Nullable CgroupDriver driver;

  Optional<CgroupDriver> driver() {
    return Optional.ofNullable(driver);
  }

  /** Adds {@code --kube-reserved}. More than the machine has is refused, since that limit would kill running pods. */
  Reserve addTo(Reserve others, Map<String, String> capacity) throws IOException {
    var reserve = others.plus(kubeReserved.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> Quantity.parse(entry.getValue()))));
    for (var resource : kubeReserved.keySet()) {
      var reserved = reserve.quantities().getOrDefault(resource, Quantity.ZERO);
      var all = capacity.get(resource);
      if (all != null && reserved.compareTo(Quantity.parse(all)) > 0) {
        throw new IOException("--kube-reserved and --system-reserved reserve " + reserved.text() + " of " + resource
            + ", but this machine has only " + all + "; reserve less");
      }
    }
    return reserve;
  }

  /** Adds kubelet's field to what {@code /configz} serves. */
  void describe(KubeletConfiguration kubelet) {
    kubeReserved.forEach((resource, amount) -> kubelet.editKubeReserved().put(resource, amount));
  }

  static final class Driver implements ITypeConverter<CgroupDriver> {
    @Override
    public CgroupDriver convert(String text) {
      return Stream.of(CgroupDriver.values()).filter(driver -> driver.toString().equals(text)).findFirst()
          .orElseThrow(() -> new TypeConversionException("\"" + text + "\" is neither cgroupfs nor systemd"));
    }
  }

  static final class ResourceName implements ITypeConverter<String> {
    private static final List<String> NAMES = List.of("cpu", "memory", "ephemeral-storage", "pid");

    @Override
    public String convert(String text) {
      if (!NAMES.contains(text.strip())) {
        throw new TypeConversionException("\"" + text + "\" cannot be reserved; use " + String.join(", ", NAMES));
      }
      return text.strip();
    }
  }

  static final class Amount implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      try {
        if (Quantity.parse(text.strip()).amount().signum() >= 0) {
          return text.strip();
        }
      } catch (InvalidValue _) {
        // Reported below, like a negative quantity.
      }
      throw new TypeConversionException("\"" + text + "\" is not a quantity of 0 or more; write it like 500m or 1Gi");
    }
  }
}
