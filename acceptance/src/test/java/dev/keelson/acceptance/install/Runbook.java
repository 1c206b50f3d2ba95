package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/** Plays the blocks of docs/store, each on the machines that the sentence before it names. */
final class Runbook {
  /** The machine to which the page moves m3. */
  static final int MOVED = 6;

  private static final int WORKSTATION = 9;
  private static final String EXAMPLE = "NAME=m1 IP=10.0.0.1";
  private static final Pattern MACHINE = Pattern.compile("\\bm(\\d)\\b");

  /** The machines run no sshd. This leaves the files in the shared directory, where the target's shell finds them. */
  private static final String SCP = """
      #!/bin/bash
      set -eu
      [[ ${!#} =~ ^root@([0-9.]+):$ ]]
      mkdir -p /mnt/inbox/${BASH_REMATCH[1]}
      cp -p "${@:1:$#-1}" /mnt/inbox/${BASH_REMATCH[1]}
      """;

  private static final String BEFORE = """
      export KEELSON_AOT=off ETCDCTL_DIAL_TIMEOUT=60s ETCDCTL_COMMAND_TIMEOUT=60s
      inbox=/mnt/inbox/10.0.0.%d
      if [ -d $inbox ]; then mv $inbox/* /root; rmdir $inbox; fi
      """;

  private final Site site;
  private final Manual manual = Manual.store();

  Runbook(Site site) {
    this.site = site;
    site.shareStorePackages();
    site.share("bin/scp", SCP);
    site.locally("chmod +x '%s/bin/scp'".formatted(site.share()));
    site.boot(WORKSTATION);
  }

  /** Plays a block at the same time on all machines that the page names for it. */
  void play(String block) {
    var numbers = MACHINE.matcher(manual.place(block)).results().map(name -> Integer.valueOf(name.group(1))).toList();
    assertFalse(numbers.isEmpty(), () -> "the page names no machine for " + block);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      numbers.stream().map(number -> CompletableFuture.runAsync(() -> run(number, manual.commands(block)), threads))
          .toList().forEach(CompletableFuture::join);
    }
  }

  /** Plays a block for which the page leaves the machine to its reader. */
  String playOn(int number, String block) {
    assertFalse(MACHINE.matcher(manual.place(block)).find(), () -> "the page names the machine for " + block);
    return run(number, manual.commands(block));
  }

  /** Plays a block of the first page, whose reader has set no variables yet. */
  String playInNewShell(int number, String block) {
    return site.machine(number).succeeds(BEFORE.formatted(number) + manual.commands(block));
  }

  void createCa() {
    playOnWorkstation("Issue a certificate", 1);
  }

  void issueCertificate(int number) {
    playOnWorkstation("Issue a certificate 2", number);
  }

  private void playOnWorkstation(String block, int member) {
    assertEquals("your workstation", manual.place(block));
    site.machine(WORKSTATION).succeeds(manual.commands(block).replace(EXAMPLE, variables(member)));
  }

  /** Boots a machine with an empty disk, and installs the package. */
  void install(int number) {
    site.removeDisk(number);
    site.boot(number).succeeds("systemctl mask keelson-aot");
    playInNewShell(number, "Install the store");
  }

  void prepare(int number) {
    issueCertificate(number);
    playOn(number, "Prepare a machine 2");
  }

  /** Runs commands in a shell that began as the page says, and returns their output. */
  String run(int number, String commands) {
    return site.machine(number).succeeds(inShell(number, commands));
  }

  void until(int number, String text, String commands) {
    site.machine(number).until(text, inShell(number, commands));
  }

  private String inShell(int number, String commands) {
    return BEFORE.formatted(number) + manual.commands("Prepare a machine").replace(EXAMPLE, variables(number))
        + commands;
  }

  private static String variables(int number) {
    return "NAME=m%d IP=10.0.0.%d".formatted(number == MOVED ? 3 : number, number);
  }

  List<String> unplayed() {
    return manual.unplayed();
  }
}
