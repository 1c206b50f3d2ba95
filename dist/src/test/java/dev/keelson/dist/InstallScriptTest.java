package dev.keelson.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive's install.sh, with the machine's paths moved into a directory, and programs that print their calls. */
final class InstallScriptTest {
  private final Path root;

  InstallScriptTest(@TempDir Path directory) throws IOException {
    root = directory.toRealPath();
    script("archive/install.sh", Files.readString(Path.of("src/main/package/install.sh"))
        .replaceAll("(?<=[ =-])/(etc/|run/|usr/local)", root + "$0"));
    for (var file : List.of("bin/keelson", "runtime/bin/java", "lib/train.sh", "share/man/a", "share/zsh/a",
        "share/bash-completion/a", "share/systemd/keelson-etcd.default")) {
      script("archive/" + file, "");
    }
    script("archive/share/systemd/keelson-server.service", "ExecStart=/usr/bin/keelson server");
    script("archive/lib/system.sh", "echo system \"$*\"");
    script("archive/lib/purge.sh",
        "purge_kubernetes() { echo purge Kubernetes; }; purge_store() { echo purge store; }");
    script("bin/id", "echo 0");
    script("bin/selinuxenabled", "exit 1");
    script("bin/semanage", "exit 127");
    script("bin/chcon", "echo chcon \"$*\"");
  }

  private void script(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.setPosixFilePermissions(Files.writeString(root.resolve(name), "#!/bin/sh\n" + text + "\n"),
        PosixFilePermissions.fromString("rwx------"));
  }

  private String run(String command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("sh", "-c", command).directory(root.toFile()).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", root.resolve("bin") + ":/usr/bin:/bin");
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.replace(root.toString(), "");
  }

  @Test
  void with_selinux_the_programs_are_labelled_before_services_start() throws Exception {
    assertTrue(run("archive/install.sh").startsWith("system installed\n"));
    script("bin/selinuxenabled", "");
    var output = run("archive/install.sh").replace("/usr/local/lib/keelson/", "");
    assertTrue(output.contains(
        "chcon -R -t bin_t bin runtime/bin lib/purge.sh lib/system.sh lib/train.sh\nsystem upgraded\n"), output);
  }

  @Test
  void the_next_command_has_its_full_path_if_sudo_would_not_find_it() throws Exception {
    assertTrue(run("archive/install.sh").contains("sudo /usr/local/bin/keelson init"));
    run("archive/install.sh --uninstall");
    assertTrue(run("PATH=$PATH:$PWD/usr/local/bin archive/install.sh").contains("sudo keelson init"));
  }

  @Test
  void the_archive_of_the_store_installs_and_uninstalls_only_the_store() throws Exception {
    copyAsStore();
    var installed = run("store/install.sh");
    assertTrue(installed.startsWith("system installed\nInstalled keelson-etcd in /usr/local/lib/keelson."), installed);
    assertEquals("keelson-etcd\nkeelson-etcdctl\nkeelson-etcdutl\n", run("ls usr/local/bin"));
    var removed = run("store/install.sh --uninstall");
    assertTrue(removed.startsWith("system removing\npurge store\n"), removed);
    assertEquals("", run("find usr/local ! -type d"));
  }

  @Test
  void the_full_archive_replaces_that_of_the_store_but_not_the_reverse() throws Exception {
    copyAsStore();
    assertTrue(run("store/install.sh && archive/install.sh").contains("system upgraded\n"));
    assertTrue(run("! store/install.sh").startsWith("install.sh: /usr/local/lib/keelson has the full package"));
    run("usr/local/bin/keelson");
  }

  private void copyAsStore() throws IOException, InterruptedException {
    script("archive/share/systemd/keelson-etcd.service", "ExecStart=/usr/bin/keelson-etcd");
    script("archive/share/systemd/keelson-aot.service", "");
    run("cp -R archive store && cd store && rm -r bin/keelson share/zsh share/bash-completion share/*/*-server.*");
  }

  @Test
  void needrestart_leaves_the_services_alone_until_they_are_uninstalled() throws Exception {
    Files.copy(Path.of("src/main/package/needrestart.conf"), root.resolve("archive/share/needrestart.conf"));
    run("mkdir -p etc/needrestart/conf.d && archive/install.sh");
    assertEquals("0", run("""
        perl -e 'do "./etc/needrestart/conf.d/keelson.conf"; $rules = $nrconf{override_rc};
          print map { $rules->{$_} } grep { "keelson-server.service" =~ $_ } keys %$rules'"""));
    run("archive/install.sh --uninstall");
    assertEquals("", run("ls etc/needrestart/conf.d"));
  }
}
