package dev.keelson.setup.check;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A family of Linux distributions, with its package manager and the package names that differ from Debian's. */
enum Distribution {
  DEBIAN("apt install", Map.of()),
  FEDORA("dnf install", Map.of("conntrack", "conntrack-tools", "iproute2", "iproute", "procps", "procps-ng",
      "iptables", "iptables-nft", "systemd-timesyncd", "chrony")),
  SUSE("zypper install", Map.of("conntrack", "conntrack-tools", "containernetworking-plugins", "cni-plugins",
      "systemd-timesyncd", "chrony")),
  ARCH("pacman -S", Map.of("conntrack", "conntrack-tools", "containernetworking-plugins", "cni-plugins",
      "procps", "procps-ng", "systemd-timesyncd", "systemd"));

  private final String installer;
  @SuppressWarnings("ImmutableEnumChecker") // made by Map.of
  private final Map<String, String> names;

  Distribution(String installer, Map<String, String> names) {
    this.installer = installer;
    this.names = names;
  }

  /** An unknown distribution gets Debian's commands. */
  static Distribution of(Path root) {
    var ids = ids(root);
    if (ids.contains("fedora") || ids.contains("rhel")) {
      return FEDORA;
    }
    return ids.contains("suse") ? SUSE : ids.contains("arch") ? ARCH : DEBIAN;
  }

  /** The words of ID and ID_LIKE in os-release(5). */
  static List<String> ids(Path root) {
    return SystemText.read(root.resolve("etc/os-release")).or(() -> SystemText.read(root.resolve("usr/lib/os-release")))
        .orElse("").lines().filter(line -> line.matches("ID(_LIKE)?=.*"))
        .flatMap(line -> Arrays.stream(line.split("[=\"' ]+", -1))).toList();
  }

  /** The command that installs or upgrades packages, which are given by their names in Debian. */
  String install(Collection<String> packages) {
    return installer + " " + packages.stream().map(name -> names.getOrDefault(name, name)).distinct().sorted()
        .collect(Collectors.joining(" "));
  }

  String install(String name) {
    return install(List.of(name));
  }

  String upgradeAll() {
    return switch (this) {
      case DEBIAN -> "apt update && apt full-upgrade";
      case FEDORA -> "dnf upgrade";
      case SUSE -> "zypper update";
      case ARCH -> "pacman -Syu";
    };
  }

  String cleanCache() {
    return switch (this) {
      case DEBIAN -> "apt clean";
      case FEDORA -> "dnf clean all";
      case SUSE -> "zypper clean";
      case ARCH -> "pacman -Sc";
    };
  }
}
