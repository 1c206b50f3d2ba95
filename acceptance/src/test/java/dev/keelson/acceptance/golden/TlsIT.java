package dev.keelson.acceptance.golden;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Debian's etcdctl and ours on a real etcd and on our server, which want certificates: the same words, the same exit
 * codes.
 */
@Tag("store")
final class TlsIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int TRIES = 10;
  private static final String LATE = "deadline exceeded";

  private static final Path CERTIFICATES = Path.of("src", "test", "resources", "certificates.sh");

  private static final String V3 = "ETCDCTL_API=3 etcdctl --endpoints=https://{endpoint} ";
  private static final String V2 = "ETCDCTL_API=2 etcdctl --endpoints=https://{endpoint} ";
  private static final String V3_FILES = "--cacert=ca.pem --cert=client.pem --key=client.key ";
  private static final String V2_FILES = "--ca-file=ca.pem --cert-file=client.pem --key-file=client.key ";

  /** What our etcdctl does without starting Java. */
  private static final List<String> QUICK_LINES = List.of(
      V3 + V3_FILES + "put quick 1",
      V3 + V3_FILES + "get --prefix quick",
      V3 + V3_FILES + "user list",
      V3 + V3_FILES + "role list",
      V3 + "--cacert=ca.pem --cert=ec.pem --key=ec.key get quick --print-value-only",
      V3 + V3_FILES + "put quick 2 && " + V3
          + "--insecure-skip-tls-verify --cert=client.pem --key=client.key del quick --prev-kv",
      "ETCDCTL_API=3 etcdctl --endpoints=localhost:{port} " + V3_FILES + "endpoint health",
      "ETCDCTL_CACERT=ca.pem ETCDCTL_CERT=client.pem ETCDCTL_KEY=client.key " + V3 + "lease grant 60");

  private static final List<String> LINES = List.of(
      V3 + V3_FILES + "put a 1",
      V3 + "--cacert=ca.pem --cert=ec.pem --key=ec.key get a",
      V3 + V3_FILES + "member list -w table",
      "ETCDCTL_API=3 etcdctl --endpoints={endpoint} " + V3_FILES + "get a",
      V3 + "--insecure-skip-tls-verify --cert=client.pem --key=client.key get a",
      "ETCDCTL_CACERT=ca.pem ETCDCTL_CERT=client.pem ETCDCTL_KEY=client.key " + V3 + "get a",
      V3 + "--cacert=ca.pem get a",
      V3 + "--cert=client.pem --key=client.key get a",
      "ETCDCTL_API=3 etcdctl --endpoints=http://{endpoint} get a",
      V3 + "get a",
      V3 + "--cacert=client.key get a",
      V3 + "--cacert=ca.pem --cert=client.pem --key=ec.key get a",
      V3 + "--cacert=ca.pem --cert=client.pem --key=server.key get a",
      V3 + "--cacert=ca.pem --cert=client.pem get a",
      V3 + "--cacert=/nonexistent get a",
      V2 + V2_FILES + "set /a 1",
      V2 + V2_FILES + "ls /",
      V2 + V2_FILES + "cluster-health",
      V2 + "--ca-file=ca.pem ls /",
      V2 + "--cert-file=client.pem --key-file=client.key ls /",
      V2 + "ls /",
      V2 + "--ca-file=/nonexistent ls /",
      "ETCDCTL_CA_FILE=ca.pem ETCDCTL_CERT_FILE=client.pem ETCDCTL_KEY_FILE=client.key " + V2 + "get /a");

  @TempDir Path home;

  @Test
  void everybody_says_the_same() throws Exception {
    run(Files.readString(CERTIFICATES), Path.of("/usr/bin"));
    var theirAddress = "127.0.0.1:" + Ports.free();
    var ourAddress = "127.0.0.1:" + Ports.free();
    var etcd = start(Program.reference(), theirAddress);
    var ours = start(Program.underTest(), ourAddress);
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      assertTrue(etcd.awaitReady(LIMIT), etcd::tail);
      assertTrue(ours.awaitReady(LIMIT), ours::tail);
      var differences = new ArrayList<String>();
      for (var line : LINES) {
        // At the same time: some wait for seconds before they give up.
        var running = CompletableFuture.supplyAsync(() -> run(line, theirAddress, Program.etcdctl()), executor);
        var onOurs = executor.submit(() -> run(line, ourAddress, Program.etcdctl()));
        // On a busy machine, Java's first handshake can take all the time that a command has.
        var ourEtcdctl = runUntil(answer -> !answer.contains(LATE) || answer.equals(running.join()),
            line, theirAddress, Program.ours().executable());
        var expected = running.join();
        if (!expected.equals(ourEtcdctl)) {
          differences.add("$ " + line + "\n" + expected + "our etcdctl:\n" + ourEtcdctl);
        }
        var ourServer = onOurs.get();
        if (!expected.equals(ourServer)) {
          differences.add("$ " + line + "\n" + expected + "our server:\n" + ourServer);
        }
      }
      assertEquals("", String.join("\n", differences));
      var quick = WithoutJava.copy(home);
      for (var address : List.of(theirAddress, ourAddress)) {
        addUsersAndRole(address);
        QUICK_LINES.forEach(line -> assertQuick(line, address, quick));
      }
    } finally {
      etcd.kill();
      ours.kill();
    }
  }

  /** Go's programs refuse these files, so there is nothing to compare with. */
  @Test
  void our_programs_read_pem_files_that_were_saved_on_windows() throws Exception {
    run(Files.readString(CERTIFICATES), Path.of("/usr/bin"));
    for (var name : List.of("ca.pem", "server.pem", "server.key", "client.pem", "client.key")) {
      var file = home.resolve(name);
      Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"), StandardCharsets.UTF_16LE);
    }
    var address = "127.0.0.1:" + Ports.free();
    var ours = start(Program.underTest(), address);
    try {
      assertTrue(ours.awaitReady(LIMIT), ours::tail);
      assertEquals("OK\nexit 0\n", runUntil(answer -> !answer.contains(LATE), V3 + V3_FILES + "put a 1", address,
          Program.ours().executable()));
    } finally {
      ours.kill();
    }
  }

  @Test
  void a_certificate_that_names_no_user_is_enough_to_check_health() throws Exception {
    run(Files.readString(CERTIFICATES), Path.of("/usr/bin"));
    var address = "127.0.0.1:" + Ports.free();
    var ours = start(Program.underTest(), address);
    try {
      assertTrue(ours.awaitReady(LIMIT), ours::tail);
      for (var words : List.of("user add root:secret", "user grant-role root root", "auth enable")) {
        var answer = run(V3 + V3_FILES + "--dial-timeout=1m --command-timeout=1m " + words, address, Program.etcdctl());
        assertTrue(answer.endsWith("exit 0\n"), answer);
      }
      var health = run(V3 + V3_FILES + "--dial-timeout=1m --command-timeout=1m endpoint health", address,
          Program.ours().executable());
      assertTrue(health.contains("is healthy") && health.endsWith("exit 0\n"), health);
    } finally {
      ours.kill();
    }
  }

  /** On a busy machine, a server may need longer than the program waits before it asks for Java. */
  private void assertQuick(String line, String address, Path quick) {
    var expected = run(line, address, Program.etcdctl());
    assertEquals(expected, runUntil(expected::equals, line, address, quick), line);
  }

  private void addUsersAndRole(String address) {
    for (var words : List.of("user add ann --no-password", "user add 'bob b' --no-password", "role add readers")) {
      var answer = run(V3 + V3_FILES + "--dial-timeout=1m --command-timeout=1m " + words, address, Program.etcdctl());
      assertTrue(answer.contains(" created"), answer);
    }
  }

  /** The first answer that counts, or the last one. */
  private String runUntil(Predicate<String> counts, String line, String address, Path program) {
    var answer = run(line, address, program);
    for (int again = 0; again < TRIES && !counts.test(answer); again++) {
      answer = run(line, address, program);
    }
    return answer;
  }

  private ServerProcess start(Program program, String address) {
    return ServerProcess.start(List.of(program.executable().toString(), "--data-dir=" + program.name(),
        "--listen-client-urls=https://" + address, "--advertise-client-urls=https://" + address,
        "--listen-peer-urls=http://127.0.0.1:" + Ports.free(), "--enable-v2", "--client-cert-auth",
        "--cert-file=server.pem", "--key-file=server.key", "--trusted-ca-file=ca.pem"), Map.of(), home);
  }

  private String run(String line, String address, Path program) {
    var command = line.replace("{endpoint}", address).replace("{port}", address.substring(address.indexOf(':') + 1));
    return run(command, requireNonNull(program.getParent())).replace(address, "<address>");
  }

  /** What it prints, errors and all, and how it ends. */
  private String run(String script, Path programs) {
    var builder = new ProcessBuilder("bash", "-c", script).directory(home.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL"));
    builder.environment().put("PATH", programs + ":" + System.getenv("PATH"));
    try {
      var process = builder.start();
      var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return masked(output) + "exit " + process.waitFor() + "\n";
    } catch (IOException | InterruptedException failed) {
      throw new IllegalStateException("cannot run " + script, failed);
    }
  }

  /**
   * The alert for a client without a certificate has its own name in TLS 1.3; older Go sends the general one. Which
   * part of Go's client hears of it first is chance, and one of them says its name.
   */
  private static String masked(String output) {
    return output.replace("tls: certificate required", "tls: bad certificate").replace("readLoopPeekFailLocked: ", "")
        .replaceAll("client-[0-9a-f-]{36}", "<client>").replaceAll("\"ts\":\"[^\"]*\"", "<time>")
        .replaceAll("took = [0-9.]+[mµ]?s", "took = <time>").replaceAll("\\b[0-9a-f]{14,16}\\b", "<id>");
  }
}
