package dev.keelson.acceptance.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ran;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs containers as processes in one network namespace, with the command, environment, user, capabilities and
 * read-only root of their manifests. Each Deployment has a loopback address, to which its name resolves.
 */
final class LoopbackPods implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Path SCRIPT = Path.of("src/test/resources/samples/container.sh").toAbsolutePath();
  private static final YAMLMapper YAML = new YAMLMapper();

  record Container(Process process, Path logFile) {
    String log() {
      try {
        return Files.readString(logFile);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }

    /** Its first process, below those of nsenter and unshare. */
    ProcessHandle init() {
      return process.children().flatMap(ProcessHandle::children).findFirst().orElseThrow();
    }

    void awaitLog(String text) {
      Await.until("the log contains " + text, LIMIT, this::log, () -> log().contains(text));
    }

    int exitCode() throws InterruptedException {
      assertTrue(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), this::log);
      return process.exitValue();
    }

    /** Sends SIGTERM, and returns the exit code. */
    int stop() throws InterruptedException {
      init().destroy();
      return exitCode();
    }
  }

  private final UnpackedImages images;
  private final Path directory;
  private final Process namespaces;
  private final Map<String, JsonNode> deployments = new LinkedHashMap<>();
  private final Map<String, Container> containers = new LinkedHashMap<>();

  LoopbackPods(UnpackedImages images, Path directory) throws IOException {
    this.images = images;
    this.directory = directory;
    // When its input is closed, this process exits, and the kernel kills all containers in its PID namespace.
    namespaces = new ProcessBuilder("unshare", "--net", "--pid", "--fork", "sh", "-ec",
        "ip link set lo up; echo ready; read -r _").redirectErrorStream(true).start();
    assertEquals("ready", namespaces.inputReader().readLine());
  }

  /** Starts one pod of each Deployment, and waits until its ports are open. Returns the first container of each. */
  Map<String, Container> apply(Path manifest) throws IOException {
    try (var objects = YAML.readerFor(JsonNode.class).<JsonNode>readValues(manifest.toFile())) {
      objects.readAll().stream().filter(object -> object.path("kind").asText().equals("Deployment"))
          .forEach(object -> deployments.put(object.at("/metadata/name").asText(), object.at("/spec/template/spec")));
    }
    var started = new LinkedHashMap<String, Container>();
    for (var name : deployments.keySet()) {
      started.put(name, addPod(name));
    }
    for (var deployment : deployments.entrySet()) {
      for (var container : deployment.getValue().path("containers")) {
        for (var port : images.get(container.path("image").asText()).settings().path("ExposedPorts").properties()) {
          awaitPort(address(deployment.getKey()), port.getKey().replace("/tcp", ""));
        }
      }
    }
    return started;
  }

  void awaitPort(String address, String port) {
    await(address + ":" + port + " is open",
        () -> inNetwork(List.of("ss", "-Hltn", "sport", "=", port)).out().contains(address + ":" + port));
  }

  Container addPod(String deployment) throws IOException {
    var started = new ArrayList<Container>();
    for (var container : Objects.requireNonNull(deployments.get(deployment)).path("containers")) {
      started.add(start(deployment, container));
    }
    return started.getFirst();
  }

  /** Starts a container that belongs to no Deployment, and listens on all addresses. */
  Container run(String yaml) throws IOException {
    return start("pod", YAML.readTree(yaml));
  }

  private Container start(String owner, JsonNode container) throws IOException {
    var name = owner + "-" + containers.size();
    var home = Files.createDirectory(directory.resolve(name));
    Files.writeString(home.resolve("hosts"), address(owner) + " localhost\n"
        + deployments.keySet().stream().map(each -> address(each) + " " + each + "\n").collect(Collectors.joining()));
    var image = images.get(container.path("image").asText());
    var holder = "/proc/" + namespaces.pid() + "/ns/";
    var command = new ArrayList<>(List.of("nsenter", "--net=" + holder + "net", "--pid=" + holder + "pid_for_children",
        "unshare", "--mount", "--uts", "--pid", "--fork", "sh", SCRIPT.toString(), home.toString(), name,
        String.join(":", image.layers()),
        container.at("/securityContext/readOnlyRootFilesystem").asBoolean() ? "ro" : "rw",
        "/bin/busybox", "sh", "-c", "cd \"$0\" && exec \"$@\"", image.settings().path("WorkingDir").asText("/")));
    command.addAll(privileges(container.path("securityContext")));
    command.addAll(texts(container.has("command") ? container.path("command") : image.settings().path("Entrypoint")));
    command.addAll(texts(container.has("command") || container.has("args") ? container.path("args")
        : image.settings().path("Cmd")));
    var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(home.resolve("log").toFile());
    var environment = builder.environment();
    environment.clear();
    texts(image.settings().path("Env")).stream().map(assignment -> assignment.split("=", 2))
        .forEach(parts -> environment.put(parts[0], parts[1]));
    container.path("env").forEach(each -> environment.put(each.path("name").asText(), each.path("value").asText()));
    if (deployments.containsKey(owner)) { // the pods share one network, so none may listen on all addresses
      environment.put("LISTEN_ADDRESS", address(owner));
      if (image.settings().at("/Entrypoint/0").asText().matches("store|serve-redis")) {
        command.addAll(List.of("--bind", address(owner)));
      }
    }
    var started = new Container(builder.command(command).start(), home.resolve("log"));
    containers.put(name, started);
    return started;
  }

  private static List<String> privileges(JsonNode security) {
    var user = security.path("runAsUser").asInt();
    var command = new ArrayList<>(List.of(UnpackedImages.SETPRIV, "--reuid=" + user, "--clear-groups"));
    if (security.at("/capabilities/drop/0").asText().equalsIgnoreCase("all")) {
      command.add("--bounding-set=-all" + texts(security.at("/capabilities/add")).stream()
          .map(capability -> ",+" + capability.toLowerCase(Locale.ROOT)).collect(Collectors.joining()));
    }
    return command;
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  String address(String deployment) {
    return "127.0.0." + (List.copyOf(deployments.keySet()).indexOf(deployment) + 2);
  }

  /** Returns the body, and the status in a last line if it is not 200. */
  String curl(String... arguments) {
    var command = new ArrayList<>(List.of("curl", "-sS", "--noproxy", "*", "-w", "%{stderr}%{http_code}"));
    command.addAll(List.of(arguments));
    var curl = inNetwork(command);
    assertEquals(0, curl.exit(), () -> curl + logs());
    return curl.out() + (curl.err().equals("200") ? "" : curl.err());
  }

  private Ran inNetwork(List<String> command) {
    var whole = new ArrayList<>(List.of("nsenter", "--net=/proc/" + namespaces.pid() + "/ns/net"));
    whole.addAll(command);
    return Ran.of(new ProcessBuilder(whole), LIMIT, command.getFirst());
  }

  void await(String what, Await.Look<Boolean> look) {
    Await.until(what, LIMIT, this::logs, look);
  }

  private String logs() {
    return containers.entrySet().stream().map(each -> "\n" + each.getKey() + ":\n" + each.getValue().log())
        .collect(Collectors.joining());
  }

  @Override
  public void close() throws IOException {
    namespaces.getOutputStream().close();
    namespaces.onExit().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
  }
}
