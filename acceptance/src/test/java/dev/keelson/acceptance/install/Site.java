package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Throwaway machines on a network of their own, made by the scripts in acceptance/scripts/machines. */
final class Site implements AutoCloseable {
  static final Path SCRIPTS = Path.of("scripts", "machines").toAbsolutePath();

  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final Shell LOCAL = new Shell("this machine", List.of(), Map.of(), Duration.ofMinutes(20));

  private static final Duration GUEST_PATIENCE = Duration.ofMinutes(Long.getLong("guests.minutes", 30));
  /** Includes the time to compile User-Mode Linux, which the first such disk needs. */
  private static final Duration DISK_PATIENCE = Duration.ofMinutes(40);

  private static final String OBSTACLE = """
      fail() { echo "$1" >&2; exit 1; }
      type -P kubectl || fail 'kubectl is not on the PATH'
      test $(id -u) = 0 || fail 'test machines need root'
      test -x /lib/systemd/systemd || fail 'test machines need the package systemd'
      unshare --mount --uts --ipc --cgroup --net --pid --fork mount -t proc proc /proc || fail 'there are no namespaces'
      """;

  private final Path directory;
  private final Path script;
  private final Map<String, String> environment;
  private final Duration patience;

  private Site(String name, String script, Map<String, String> environment, Duration patience) {
    this.directory = TARGET.resolve(name + "-" + ProcessHandle.current().pid());
    this.script = SCRIPTS.resolve(script);
    this.environment = environment;
    this.patience = patience;
    // A test run that is interrupted must not leave machines behind.
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    fillShare();
  }

  /** Skips the test on a machine that cannot have any. */
  static void assumePossible() {
    var probe = LOCAL.run(OBSTACLE);
    assumeTrue(probe.exit() == 0, probe.err().strip());
  }

  /** Machines in namespaces, which have this machine's kernel and programs. */
  static Site inNamespaces(String name) {
    return inNamespaces(name, Duration.ofMinutes(10));
  }

  /** A command may take as long as the patience, and a condition half as long. */
  static Site inNamespaces(String name, Duration patience) {
    return new Site(name, "namespaces.sh", Map.of(), patience);
  }

  /** Debian 13 guests with what the package depends on and recommends, these packages, and nothing else. */
  static Site ofGuests(String name, String... packages) {
    var site = guests(name, buildDisk(name, Packages.deb("amd64"), Map.of(), packages), GUEST_PATIENCE);
    site.shareCaches();
    return site;
  }

  /** Like {@link #ofGuests}, with User-Mode Linux as the kernel. It is many times faster, but has few drivers. */
  static Site ofUserModeGuests(String name, String... packages) {
    var disk = buildDisk(name, Packages.deb("amd64"), Map.of("KEELSON_GUEST_KIND", "um"), packages);
    var site = guests(name, disk, GUEST_PATIENCE);
    site.shareCaches();
    return site;
  }

  /** Guests for arm64, with the programs from which Keelson builds its sample images, and without AOT caches. */
  static Site ofArmGuests(String name) {
    var deb = Packages.deb("arm64");
    var site = guests(name, buildDisk(name, deb, Map.of(), "busybox-static", "nginx-light"),
        GUEST_PATIENCE.multipliedBy(2));
    LOCAL.succeeds("cp '%s' '%s'".formatted(deb, site.share()));
    return site;
  }

  private static Path buildDisk(String name, Path deb, Map<String, String> environment, String... packages) {
    var disk = TARGET.resolve(name + "-disk");
    new Shell("this machine", List.of(), environment, DISK_PATIENCE)
        .succeeds("'%s/guest-disk.sh' '%s' '%s' %s".formatted(SCRIPTS, disk, deb, String.join(" ", packages)));
    return disk;
  }

  private static Site guests(String name, Path disk, Duration patience) {
    return new Site(name, "guests.sh", Map.of("KEELSON_GUEST_DISK", disk.toString()), patience);
  }

  /** Makes the packages' AOT caches available as /mnt/caches. */
  void shareCaches() {
    LOCAL.succeeds("cp -rp '%s' '%s'".formatted(Packages.caches(), share()));
  }

  /** Makes the .deb and the archive keelson-etcd available in /mnt. */
  void shareStorePackages() {
    LOCAL.succeeds("cp '%s' '%s' '%s'"
        .formatted(Packages.storeDeb(Packages.HOST), Packages.storeTar(Packages.HOST), share()));
  }

  /** What an operator brings to machines without a network: packages, images and kubectl. Tests run as root. */
  private void fillShare() {
    LOCAL.succeeds("""
        mkdir -p '%s/share/bin' && cd "$_/.." && cp '%s' '%s' . && cp "$(type -P kubectl)" bin &&
        printf '#!/bin/sh\\nexec "$@"\\n' >bin/sudo && chmod +x bin/sudo &&
        KEELSON_JAVA_HOME='%s' '%s' images save nginx:1.27 busybox:1.36 images.tar"""
        .formatted(directory, Packages.deb(), Packages.tar(), System.getProperty("java.home"), Program.keelson()));
  }

  /** Runs a script on this machine. */
  void locally(String script) {
    LOCAL.succeeds(script);
  }

  /** Runs a script in the files of a guest that is off. */
  void editDisk(int number, String commands) {
    share("edit.sh", commands);
    control("edit " + number + " bash -e /mnt/edit.sh");
  }

  /** Returns when the machine runs again. */
  void reboot(int number) {
    var machine = machine(number);
    var before = machine.succeeds("cat /proc/sys/kernel/random/boot_id").strip();
    machine.succeeds("systemd-run --on-active=1 --timer-property=AccuracySec=1 systemctl reboot");
    machine.until("rebooted", "grep -vq " + before + " /proc/sys/kernel/random/boot_id; echo rebooted");
  }

  /** Returns when a guest has powered itself off. */
  void shutDown(int number) {
    machine(number).succeeds("systemd-run --on-active=1 --timer-property=AccuracySec=1 systemctl poweroff");
    control("await-off " + number);
  }

  /** Boots a guest that is off, with these further parameters for its kernel. */
  void boot(int number, String kernelParameters) {
    control("up " + number + " " + kernelParameters);
  }

  /** Every machine has this directory as /mnt. */
  Path share() {
    return directory.resolve("share");
  }

  Shell boot(int number) {
    control("up " + number);
    return machine(number);
  }

  /** Boots a machine in namespaces with another address than its usual one. */
  void bootAt(int number, String address) {
    control("up " + number + " " + address);
  }

  /** Limits a running machine in namespaces. Its /proc/meminfo follows, and /run/peak-mib has its highest use. */
  void limitMemory(int number, int mib) {
    control("limit " + number + " " + mib);
  }

  Shell machine(int number) {
    return shellOn(Integer.toString(number), "m" + number);
  }

  /** A place on the machines' network, at 10.0.0.254, with the files and programs of this machine. */
  Shell outside() {
    return shellOn("hub", "outside");
  }

  /** The others get no reset of their connections, only silence. */
  void cutPower(int number) {
    control("cut " + number);
  }

  /** Stops or resumes all processes of a machine. A guest's kernel stops too. */
  void setPaused(int number, boolean isPaused) {
    control((isPaused ? "freeze " : "thaw ") + number + " processes");
  }

  /** Runs a script of acceptance/scripts/machines on this site's directory, and returns its output. */
  String runScript(String name) {
    return new Shell("this machine", List.of(), environment, patience)
        .succeeds("'%s' '%s'".formatted(SCRIPTS.resolve(name), directory));
  }

  /** Gives a machine that is off the disk of another that is off, as from a template of a virtual machine. */
  void copyDisk(int from, int to) {
    LOCAL.succeeds("cd '%s' && rm -rf m%3$d && cp -a --reflink=auto m%d m%d".formatted(directory, from, to));
  }

  /** A machine that is off starts with an empty disk afterwards. */
  void removeDisk(int number) {
    LOCAL.succeeds("rm -rf '%s/m%d'".formatted(directory, number));
  }

  private Shell shellOn(String machine, String name) {
    return new Shell(name, List.of(script.toString(), directory.toString(), "run", machine), environment, patience);
  }

  private void control(String command) {
    new Shell("this machine", List.of(), environment, patience)
        .succeeds("'%s' '%s' %s".formatted(script, directory, command));
  }

  /** Writes a file that the machines can read. */
  void share(String name, String text) {
    try {
      Files.writeString(share().resolve(name), text);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public synchronized void close() {
    if (Files.exists(directory)) {
      control("down");
    }
  }
}
