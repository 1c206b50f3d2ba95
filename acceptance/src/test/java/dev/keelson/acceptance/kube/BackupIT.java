package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a running server, by its schedule and by the command. */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class) // the schedule must fail before any backup has succeeded
final class BackupIT {
  private Path home = Path.of("");
  private JoiningServer server = new JoiningServer(home, "a");

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    home = directory;
    server = new JoiningServer(home, "a");
    TokenKeyFiles.in(server.pki());
    Files.writeString(home.resolve("backups"), "in the way");
    Files.writeString(home.resolve("config.yaml"), """
        server:
          name: a
          data-dir: %s
          listen-peer-urls: %s
          initial-advertise-peer-urls: %2$s
        backup-dir: %s
        backup-interval: 4s
        """.formatted(server.data(), server.peerUrl(), home.resolve("backups")));
    server.start("--config=" + home.resolve("config.yaml")).awaitReady();
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void a_failing_schedule_is_visible_until_a_backup_succeeds() throws IOException {
    await("it is not a directory", "get", "events", "--field-selector=reason=BackupFailed");
    assertContains("The last backup of a failed: cannot write a backup to", status(3));

    Files.delete(home.resolve("backups"));
    var metrics = await("keelson_backup_failing 0", "get", "--raw=/metrics");
    assertContains("\nkeelson_backup_age_seconds ", metrics);
    assertContains("Backups:       the last good one is", status(0));
    assertContains("It was decrypted with the server token", backup(0, "verify"));
  }

  @Test
  void the_command_saves_every_acknowledged_write_and_refuses_a_truncated_file() throws IOException {
    var written = Pattern.compile("\"revision\":(\\d+)").matcher(server.etcdctl("put", "k", "v", "--write-out=json"));
    assertTrue(written.find());
    var file = home.resolve("mine.backup");
    var output = backup(0, "save", file.toString()).strip();
    assertTrue(output.endsWith(" " + file), output);
    assertFalse(output.contains("no quorum"), output);
    assertTrue(Long.parseLong(output.replaceFirst("(?s).*read back revision (\\d+).*", "$1"))
        >= Long.parseLong(written.group(1)), output);

    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 1));
    assertContains(file + " is truncated: ", backup(1, "verify", file.toString()));
  }

  @Test
  void s3_gets_a_backup_of_several_parts_and_keeps_the_last() throws IOException {
    assumeTrue(SeaweedFs.program().isPresent(), "SeaweedFS is not installed; ./dev test installs it with micromamba");
    // Random text keeps its size. It is in a copy of the keys, so that the server's own backups stay small.
    var noise = new byte[9 << 20];
    new Random(1).nextBytes(noise);
    var keys = Files.createDirectories(home.resolve("s3/pki"));
    Files.writeString(keys.resolve("server-token"), "abcdef.0123456789abcdef." + "k".repeat(32));
    Files.copy(server.pki().resolve("ca.crt"), keys.resolve("ca.crt"));
    var padding = Files.write(keys.resolve("sa.pub"), Base64.getEncoder().encode(noise));
    var config = Files.writeString(home.resolve("s3/config.yaml"), "server:\n  data-dir: " + server.data() + "\n");
    try (var s3 = SeaweedFs.start(home.resolve("weed"), "backups")) {
      Files.writeString(config, Files.readString(config) + """
          backup-dir: %s
          backup-keep: 1
          cert-dir: %s
          backup-s3-url: s3://backups/my cluster
          backup-s3-endpoint: %s
          backup-s3-credentials-file: %s
          """.formatted(home.resolve("s3/backups"), keys, s3.endpoint(), s3.credentials()));
      var flag = "--config=" + config;
      var first = uploaded(run(0, "backup", "save", flag));
      assertContains("It was decrypted", run(0, "backup", "verify", flag, first));
      Files.delete(padding);
      var output = run(0, "backup", "save", flag);
      assertContains("Deleted " + first, output);
      var listed = run(0, "backup", "list", flag, "s3://backups/my cluster").lines().toList();
      assertEquals(2, listed.size(), listed::toString);
      assertTrue(listed.getLast().endsWith(uploaded(output)), listed::toString);

      Files.writeString(s3.credentials(), "aws_access_key_id = keelson\naws_secret_access_key = wrong\n");
      assertContains("correct the keys in --backup-s3-credentials-file", run(1, "backup", "list", flag));
    }
  }

  private static String uploaded(String output) {
    return output.replaceFirst("(?s).*Uploaded and read back ([^\n]*).*", "$1");
  }

  private String status(int exit) {
    return run(exit, "status", "--kubeconfig=" + server.pki().resolve("admin.conf"), "--timeout=60s");
  }

  private String backup(int exit, String... words) {
    var all = new ArrayList<>(List.of("backup"));
    all.addAll(List.of(words));
    all.add("--config=" + home.resolve("config.yaml"));
    return run(exit, all.toArray(String[]::new));
  }

  private String run(int exit, String... words) {
    var run = command(Program.keelson().toString(), words);
    assertEquals(exit, run.exit(), run.output());
    return run.output();
  }

  private String await(String text, String... kubectl) {
    var outputs = new ArrayList<String>();
    Await.until("kubectl shows " + text, JoiningServer.LIMIT, outputs::getLast, () -> {
      outputs.add(command("kubectl", kubectl).output());
      return outputs.getLast().contains(text);
    });
    return outputs.getLast();
  }

  private Command command(String program, String... words) {
    var all = new ArrayList<>(List.of(program));
    all.addAll(List.of(words));
    return Command.run(
        all, Map.of("KUBECONFIG", server.pki().resolve("admin.conf").toString(), "TMPDIR", home.toString()), home, "");
  }

  private static void assertContains(String expected, String actual) {
    assertTrue(actual.contains(expected), actual);
  }
}
