package dev.keelson.acceptance.localcluster;

import static java.util.Objects.requireNonNull;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** What {@code ./dev up} starts, in a run directory, on ports and in a network of its own. */
final class ThreeNodes implements AutoCloseable {
  private static final Duration UP_MAX = Duration.ofMinutes(15);
  private static final Duration COMMAND_MAX = Duration.ofMinutes(15);

  /** What becomes true in a while: images are pulled, and probes fail more than once. */
  private static final Duration CHANGE_MAX = Duration.ofMinutes(5);

  /** Three ports for each of three members. */
  private static final int PORTS = 30;

  private static final String NETWORK = "172.28";

  /** The disk of the third node: small enough to be filled, and gone with the nodes. */
  private static final String SMALL_DISK = "$KEELSON_RUN/node3/lib";

  /** A kubectl that is over so soon gains nothing from more threads, nor from collecting its garbage. */
  private static final String QUICK_KUBECTL = "kubectl() { GOMAXPROCS=1 GOGC=1000 command kubectl \"$@\"; }\n";

  /** What nodes need and {@code ./dev up} cannot install, asked without its help. */
  private static final String NODES_POSSIBLE =
      "test $(id -u) = 0 && unshare --mount --uts --ipc --cgroup --net --pid --fork mount -t proc proc /proc";

  private final Path checkout;
  private final String run;
  private final Map<String, String> environment;
  private final String upOutput;
  private final boolean real;

  /** How a command ended. */
  record Ran(String output, int exit) {}

  private ThreeNodes(Path checkout, OutsideRegistry outside) {
    this.checkout = checkout;
    this.run = "dist/target/nodes-" + ProcessHandle.current().pid();
    this.environment = Map.of("KEELSON_RUN", run, "KEELSON_PRODUCT_BUILT", "yes", "KEELSON_NETWORK", freeNetwork(),
        "KEELSON_PORT_BASE", Integer.toString(Ports.row(PORTS)), "KEELSON_REGISTRIES", outside.address());
    // A test run that is interrupted must not leave nodes behind, nor a mount that ./dev clean cannot remove.
    Runtime.getRuntime().addShutdownHook(new Thread(this::closeIfUp));
    try {
      run("mkdir -p " + SMALL_DISK + " && mount -t tmpfs -o size=2g keelson-test " + SMALL_DISK);
      succeeds("for certificates in $KEELSON_RUN/node{1,2,3}/etc/ssl/certs; do mkdir -p $certificates"
          + " && echo '" + outside.authority() + "' >$certificates/outside.pem; done");
      this.real = run(NODES_POSSIBLE).exit() == 0;
      if (!real) {
        System.out.println("not run here: containers, which need root and namespaces");
      }
      this.upOutput = succeeds("./dev up", UP_MAX);
      if (real && run("./dev node 1 true").exit() != 0) {
        throw new AssertionError("this machine can have nodes, but ./dev up has made none:\n" + upOutput);
      }
    } catch (RuntimeException | AssertionError failed) {
      close();
      throw failed;
    }
  }

  /** Whatever registry an image names, its nodes reach this one and no other. */
  static ThreeNodes up(OutsideRegistry outside) {
    var home = Path.of(System.getProperty("keelson.home", "")).toAbsolutePath();
    var checkout = home;
    while (!Files.isExecutable(checkout.resolve("dev"))) {
      checkout = requireNonNull(checkout.getParent(), "no checkout above " + home);
    }
    return new ThreeNodes(checkout, outside);
  }

  /** Containers of others may have one, or a tunnel, or the nodes of another test run. */
  private static String freeNetwork() {
    try {
      var process = new ProcessBuilder("ip", "-4", "route").start();
      var routes = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return IntStream.range(28, 32).mapToObj(second -> "172." + second)
          .filter(network -> !routes.contains(network + ".")).findFirst().orElse(NETWORK);
    } catch (IOException noTool) {
      return NETWORK; // and no nodes but hollow ones
    }
  }

  /** Whether the nodes run containers; else {@link #upOutput} says why not. */
  boolean areReal() {
    return real;
  }

  String upOutput() {
    return upOutput;
  }

  /** In bash, in the checkout, with kubectl as administrator. */
  Ran run(String command) {
    return run(command, COMMAND_MAX);
  }

  private Ran run(String command, Duration max) {
    try {
      var builder = new ProcessBuilder("bash", "-o", "pipefail", "-c", QUICK_KUBECTL + command)
          .directory(checkout.toFile()).redirectErrorStream(true);
      builder.environment().putAll(environment);
      builder.environment().put("KUBECONFIG", checkout.resolve(run).resolve("m1.kubeconfig").toString());
      var log = Files.createTempFile("keelson-nodes-", ".txt");
      var process = builder.redirectOutput(log.toFile()).start();
      process.getOutputStream().close();
      boolean ended = process.waitFor(max.toSeconds(), TimeUnit.SECONDS);
      var output = Files.readString(log, StandardCharsets.UTF_8);
      Files.delete(log);
      if (!ended) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        throw new AssertionError(command + " does not end:\n" + output);
      }
      return new Ran(output, process.exitValue());
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot run " + command, failed);
    } catch (InterruptedException hurried) {
      throw new IllegalStateException("interrupted while running " + command, hurried);
    }
  }

  String succeeds(String command) {
    return succeeds(command, COMMAND_MAX);
  }

  private String succeeds(String command, Duration max) {
    var ran = run(command, max);
    if (ran.exit() != 0) {
      throw new AssertionError(command + " ended with " + ran.exit() + ":\n" + ran.output());
    }
    return ran.output();
  }

  /** Until the command prints this text. */
  void until(String text, String command) {
    Await.until(command + " prints " + text, CHANGE_MAX, () -> run(command).output() + evidence(),
        () -> run(command).output().contains(text));
  }

  private String evidence() {
    return run("kubectl get pods -A -o wide; kubectl get events | tail -n 30; tail -n 5 $KEELSON_RUN/*/log/agent.log")
        .output();
  }

  /** Ends everything, whatever became of it. The disk goes even if somebody still looks at it. */
  @Override
  public void close() {
    run("./dev down; umount -l " + SMALL_DISK + "; ./dev down --wipe", UP_MAX);
  }

  private void closeIfUp() {
    if (Files.exists(checkout.resolve(run))) {
      close();
    }
  }
}
