package dev.keelson.agent.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.agent.program.CrictlCommand;
import dev.keelson.agent.program.crictl.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code keelson crictl} on a runtime with fixed contents. */
final class CrictlTest {
  @TempDir
  private Path directory;

  private FixedContents contents;
  private FakeRuntime runtime;

  private record Result(int exit, String out, String err) {}

  @BeforeEach
  void start() throws IOException {
    contents = new FixedContents(directory);
    runtime = new FakeRuntime(directory.resolve("cri.sock"), contents.runtimeService(), contents.imageService());
    Files.writeString(directory.resolve("0.log"), "2026-01-02T11:00:00Z stdout F before the restart\n");
    Files.writeString(directory.resolve("1.log"), """
        2026-01-02T11:57:00Z stdout F one
        2026-01-02T11:58:00Z stderr F oops
        2026-01-02T11:59:00.5Z stdout P tw
        2026-01-02T11:59:00.6Z stdout F o
        """);
  }

  @AfterEach
  void stop() {
    runtime.close();
  }

  private Result run(String line) {
    return run(Map.of("CONTAINER_RUNTIME_ENDPOINT", "unix://" + directory.resolve("cri.sock")), line);
  }

  private static Result run(Map<String, String> environment, String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var terminal = new Terminal(
        new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), InstantSource.fixed(FixedContents.NOW));
    int exit = new CommandLine(new CrictlCommand(environment, terminal)).setErr(new PrintWriter(err, true, UTF_8))
        .setExecutionExceptionHandler((failure, command, _) -> {
          command.getErr().println(failure.getMessage());
          return 1;
        }).execute(line.split(" ", -1));
    return new Result(exit, out.toString(UTF_8), err.toString(UTF_8));
  }

  private String output(String line) {
    var result = run(line);
    assertEquals(new Result(0, result.out(), ""), result);
    return result.out();
  }

  private JsonNode json(String line) throws IOException {
    return new ObjectMapper().readTree(output(line));
  }

  @Test
  void pods_are_a_table_with_the_newest_first() {
    assertEquals("""
        POD ID              CREATED             STATE               NAME                   NAMESPACE           \
        ATTEMPT             RUNTIME
        aaaaaaaaaaaaa       5 minutes ago       Ready               web-66699476fc-27dkx   default             \
        0                   (default)
        bbbbbbbbbbbbb       3 hours ago         NotReady            etcd                   kube-system         \
        2                   runsc
        """, output("pods"));
    assertEquals(1, output("pods --label=tier=none").lines().count(), "only the headings");
  }

  @Test
  void ps_shows_running_containers_with_their_pods() {
    assertEquals("""
        CONTAINER           IMAGE               CREATED             STATE               NAME                \
        ATTEMPT             POD ID              POD                    NAMESPACE
        ccccccccccccc       1111111111111       4 minutes ago       Running             nginx               \
        1                   aaaaaaaaaaaaa       web-66699476fc-27dkx   default
        """, output("ps"));
    assertTrue(output("ps -r").contains(" docker.io/library/nginx:1.27 "));
    assertTrue(output("ps --no-trunc").contains("c".repeat(64) + "   sha256:" + "1".repeat(64)));
  }

  @Test
  void images_have_a_row_for_each_tag() {
    assertEquals("""
        IMAGE                     TAG                 IMAGE ID            SIZE
        docker.io/library/nginx   1.27                1111111111111       72.1MB
        docker.io/library/nginx   latest              1111111111111       72.1MB
        registry.test:5000/etcd   <none>              2222222222222       320kB
        """, output("images"));
    assertEquals("""
        IMAGE                     TAG                 DIGEST              IMAGE ID            SIZE
        docker.io/library/nginx   latest              <none>              1111111111111       72.1MB
        """, output("img --digests nginx:latest"));
    assertEquals("sha256:" + "2".repeat(64) + "\n", output("images -q registry.test:5000/etcd"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"pods | ab", "pods --label=tier=control-plane | b",
      "pods --label tier=control-plane --label run=web | ''", "pods --name ^web | a", "pods --namespace system | b",
      "pods -s NotReady | b", "pods --id bb | b", "pods -l | a", "ps | c", "ps -a | dc", "ps -n 1 | d",
      "ps --state exited | d", "ps -a --pod aaa | c", "ps -a --namespace kube | d", "ps -a --name ngin | c",
      "ps -a --image docker.io/library/nginx:latest | c", "ps -a --image absent | ''", "ps -l -s running | c"})
  void flags_select(String line, String firstLettersOfIds) {
    assertEquals(firstLettersOfIds,
        output(line + " -q").lines().map(id -> id.substring(0, 1)).collect(Collectors.joining()));
  }

  @Test
  void verbose_lists_have_labels() {
    assertEquals("""
        ID: %s
        Name: etcd
        UID: uid-b
        Namespace: kube-system
        Attempt: 2
        Status: NotReady
        Created: 2026-01-02 09:00:00 +0000 UTC
        Labels:
        \ttier -> control-plane
        Runtime: runsc

        """.formatted("b".repeat(64)), output("pods -v --name etcd"));
    assertTrue(output("ps -v").contains("\nState: Running\n"));
    assertTrue(output("images -v").contains("\nRepoTags: docker.io/library/nginx:latest\nSize: 72099410\n"));
  }

  @Test
  void lists_in_json_follow_the_mapping_of_protobuf() throws IOException {
    assertEquals(new ObjectMapper().readTree("""
        {"items": [{"id": "%s", "metadata": {"name": "etcd", "uid": "uid-b", "namespace": "kube-system", "attempt": 2},
         "state": "SANDBOX_NOTREADY", "createdAt": "1767344400000000000", "labels": {"tier": "control-plane"},
         "annotations": {}, "runtimeHandler": "runsc"}]}""".formatted("b".repeat(64))), json("pods -o json --id b"));
    assertEquals("72099410", json("images -o json").at("/images/0/size").textValue());
    assertEquals("{\n  \"containers\": []\n}\n", output("ps -o json --name none"));
  }

  @ParameterizedTest
  @CsvSource({"pods", "ps -a", "images", "inspect c d"})
  void yaml_has_the_values_of_json(String line) throws IOException {
    assertEquals(json(line + " -o json"), new YAMLMapper().readTree(output(line + " -o yaml")));
  }

  @Test
  void inspect_has_readable_times_and_the_details_of_the_runtime() throws IOException {
    var container = json("inspect cc");
    assertEquals("2026-01-02T11:56:00Z", container.at("/status/createdAt").asText());
    assertEquals("0001-01-01T00:00:00Z", container.at("/status/finishedAt").asText());
    assertEquals(4419, container.at("/info/pid").intValue());
    assertEquals(19_000, container.at("/status/stopSignal").intValue(), "a value that this version does not know");
    assertFalse(json("inspect -q cc").has("info"));
    assertEquals(2, json("inspect c d").size());
    assertEquals("10.244.0.7", json("inspectp a").at("/status/network/ip").asText());
    assertEquals("sha256:" + "1".repeat(64), json("inspecti docker.io/library/nginx:1.27").at("/status/id").asText());
    assertEquals("nginx=4419\n", output("inspect -o go-template --template {{.status.metadata.name}}={{.info.pid}} c"));
  }

  @Test
  void logs_keep_the_streams_apart() {
    assertEquals(new Result(0, "one\ntwo\n", "oops\n"), run("logs c"));
    assertEquals(new Result(0, "one\n", "oo"), run("logs --limit-bytes 6 c"));
    assertEquals("2026-01-02T11:59:00.500000000Z two\n", output("logs -t --tail 1 c"));
    assertEquals("two\n", output("logs --since 90s c"));
    assertEquals("two\n", output("logs --since 2026-01-02T12:58:30+01:00 c"));
    assertEquals("before the restart\n", output("logs -pf c"));
  }

  @Test
  void a_followed_log_ends_with_the_last_line_of_its_container() {
    var requests = new AtomicInteger();
    contents.beforeStatus(() -> {
      if (requests.incrementAndGet() == 3) { // the first is for the path, the second before the first read
        try {
          Files.writeString(
              directory.resolve("1.log"), "2026-01-02T12:00:00Z stdout F bye\n", StandardOpenOption.APPEND);
        } catch (IOException failed) {
          throw new UncheckedIOException(failed);
        }
        contents.removeContainers();
      }
    });
    assertEquals(new Result(0, "one\ntwo\nbye\n", "oops\n"), run("logs -f c"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"inspect x | code = NotFound desc = no x", "inspecti x | no such image \"x\"",
      "logs -p d | previous terminated container etcd not found", "logs --since soon c | --since must be a duration",
      "pods -s up | --state must be ready or notready", "ps -s up | --state must be created,",
      "ps -o wide | expected one of [table, json, yaml]", "pods --label tier | KEY=VALUE", "ps --name ( | --name",
      "inspect -o table c | --output must be json,", "inspect --template x c | must be specified together",
      "inspect -o go-template --template {{range}} c | supports only fields",
      "inspect -o go-template --template {{.info.none}} c | .info.none does not exist",
      "-r tcp://host:1 ps | is not a unix socket"})
  void mistakes_are_named(String line, String message) {
    var result = run(line);
    assertTrue(result.exit() != 0 && result.out().isEmpty() && result.err().contains(message), result::toString);
  }

  @Test
  void the_flag_overrides_the_variable_and_that_overrides_the_file() throws IOException {
    var socket = directory.resolve("cri.sock");
    var absent = directory.resolve("absent.sock");
    var file = Files.writeString(directory.resolve("crictl.yaml"), "runtime-endpoint: unix://" + socket + "\n");
    var version = new Result(0, """
        Version:  0.1.0
        RuntimeName:  fake
        RuntimeVersion:  1.2
        RuntimeApiVersion:  v1
        """, "");
    var wrong = Map.of("CONTAINER_RUNTIME_ENDPOINT", absent.toString());
    assertEquals(version, run(Map.of("CRI_CONFIG_FILE", file.toString()), "version"));
    assertEquals(version, run(wrong, "-r " + socket + " version"));
    assertEquals(new Result(1, "", "cannot connect to the container runtime at " + absent + ": the socket does not"
        + " exist; start the agent, or name another socket with --runtime-endpoint\n"),
        run(wrong, "--config " + file + " version"));
  }
}
