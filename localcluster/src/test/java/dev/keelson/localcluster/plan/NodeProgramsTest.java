package dev.keelson.localcluster.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of a node, with stand-ins for Docker and keelson that record their calls. */
@Timeout(120)
final class NodeProgramsTest {
  @TempDir
  private Path root;

  private record Result(int exit, String out, String err) {}

  @BeforeEach
  void install() throws IOException {
    var layout = new Layout(root, new Settings(Map.of()));
    var product = new Host.Product(root.resolve("product"), root, List.of());
    var host = new Host(true, true, Examples.HOST.programs(), product, Examples.NETWORK, Host.Firewall.UNKNOWN);
    program("node/crictl", Examples.written("crictl", NodePrograms.write(layout, host, root)).text());
    program("node/docker", NodePrograms.docker(layout, host, root, root.resolve("docker.log")));
    program("product/bin/keelson", "#!/bin/sh\necho \"keelson $* ${CONTAINER_RUNTIME_ENDPOINT:-}\"\n");
    program("sbin/dockerd", """
        #!/bin/sh
        echo "$HTTPS_PROXY" >>"$ROOT/starts"
        mkfifo "$ROOT/never.$$" && touch "$ROOT/ready" && read -r _ <"$ROOT/never.$$"
        """);
    program("bin/docker", """
        #!/bin/sh
        case $1 in
          version) [ -e "$ROOT/ready" ] ;;
          image) [ -e "$ROOT/loaded" ] ;;
          load) cat >>"$ROOT/loaded" ;;
          *) echo "${DOCKER_HOST##*/} $*" && cat && exit 7 ;;
        esac
        """);
    Files.writeString(root.resolve("registry.key"), "secret");
    Files.createFile(root.resolve("keelson-local-node"));
  }

  @AfterEach
  void killDaemon() throws IOException {
    var started = root.resolve("dockerd.started");
    if (Files.exists(root.resolve("ready"))) {
      ProcessHandle.of(Long.parseLong(Files.readString(started).strip())).ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  private void program(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).resolveSibling(".").normalize());
    assertTrue(Files.writeString(root.resolve(name), text).toFile().setExecutable(true));
  }

  private Result run(String command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("/bin/sh", "-c", command).redirectError(root.resolve("err").toFile());
    builder.environment().clear();
    builder.environment().put("ROOT", root.toString());
    builder.environment().put("PATH", root + "/node:" + root + "/sbin:/usr/bin:/bin");
    var process = builder.start();
    process.getOutputStream().close();
    var out = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), out, Files.readString(root.resolve("err")));
  }

  @Test
  void crictl_uses_the_runtime_of_the_node() throws Exception {
    assertEquals(new Result(0, "keelson crictl ps -a unix:///run/keelson/containerd/containerd.sock\n", ""),
        run("crictl ps -a"));
  }

  @Test
  void concurrent_commands_start_one_daemon_that_pulls_like_the_agent() throws Exception {
    assertEquals(new Result(0, "docker.sock info\ndocker.sock info\n", "Starting Docker in this node ...\n"),
        run("docker info & docker info; wait"));
    assertEquals(
        new Result(7, "docker.sock ps\n", "note: pods do not run in Docker; \"crictl ps\" lists their containers\n"),
        run("docker ps"));
    assertEquals(new Result(7, "docker.sock exec -i web cat\ntyped\n", ""), run("echo typed | docker exec -i web cat"));
    assertEquals(List.of("http://node:secret@10.89.0.2:2382"), Files.readAllLines(root.resolve("starts")));
    assertEquals("http://10.89.0.2:2383",
        new ObjectMapper().readTree(root.resolve("dockerd.json").toFile()).at("/registry-mirrors/0").asText());
  }

  @Test
  void a_daemon_that_exits_is_reported_and_started_again() throws Exception {
    var working = Files.readString(root.resolve("sbin/dockerd"));
    program("sbin/dockerd", "#!/bin/sh\necho 'no overlay'; exit 1\n");
    var failed = run("docker ps");
    assertTrue(failed.exit() == 1 && failed.err().endsWith("docker.log ends with: no overlay\n"), failed::toString);
    program("sbin/dockerd", working);
    assertEquals("docker.sock ps\n", run("docker ps").out());
  }

  @Test
  void no_daemon_starts_for_help_or_outside_a_node() throws Exception {
    assertEquals("docker.sock --version\n", run("docker --version").out());
    Files.delete(root.resolve("keelson-local-node"));
    assertTrue(run("docker ps").err().contains("works only in a node"));
    assertFalse(Files.exists(root.resolve("starts")));
  }

  @Test
  void the_etcd_image_is_loaded_once_and_only_to_run_it() throws Exception {
    run("docker run nginx; docker rmi quay.io/coreos/etcd:v3.3");
    assertFalse(Files.exists(root.resolve("loaded")));
    run("for name in a b; do docker run -d --name $name quay.io/coreos/etcd:v3.3; done");
    assertEquals(List.of("keelson images save --dir " + root + " quay.io/coreos/etcd:v3.3 - "),
        Files.readAllLines(root.resolve("loaded")));
  }

  @Test
  void dropping_the_capability_for_low_ports_takes_effect() throws Exception {
    var result = run("docker run --rm --cap-drop=NET_BIND_SERVICE nginx");
    assertEquals("docker.sock run --sysctl net.ipv4.ip_unprivileged_port_start=1024 --rm --cap-drop=NET_BIND_SERVICE"
        + " nginx\n", result.out());
    assertTrue(result.err().contains("note: adding --sysctl"));
    for (var unchanged : List.of("run --cap-drop=NET_RAW nginx", "run --network=host --cap-drop NET_BIND_SERVICE x")) {
      assertEquals(new Result(7, "docker.sock " + unchanged + "\n", ""), run("docker " + unchanged));
    }
  }
}
