package dev.keelson.acceptance.agents;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Expectation;
import dev.keelson.acceptance.cluster.Expectation.Kind;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Ran;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** What {@code ./dev up} starts, in a run directory, on ports and in a network of its own. */
final class ThreeNodes implements AutoCloseable {
  private static final Duration COMMAND_MAX = Duration.ofMinutes(15);

  /** What becomes true in a while: images are pulled, and probes fail more than once. */
  private static final Duration CHANGE_MAX = Duration.ofSeconds(Long.getLong("keelson.nodes.wait", 300));

  /** Three ports for each of three members. */
  private static final int PORTS = 30;

  /** The disk of the third node: small enough to be filled, and gone with the nodes. */
  private static final String SMALL_DISK = "$KEELSON_RUN/node3/lib";

  /** A kubectl that is over so soon gains nothing from more threads, nor from collecting its garbage. */
  private static final String QUICK_KUBECTL = "kubectl() { GOMAXPROCS=1 GOGC=1000 command kubectl \"$@\"; }\n";

  /** What nodes need and {@code ./dev up} cannot install, asked without its help. */
  private static final String OBSTACLE = """
      fail() { echo "$1" >&2; exit 1; }
      type -P kubectl || fail 'kubectl is not on the PATH'
      test $(id -u) = 0 || fail 'nodes need root'
      unshare --mount --uts --ipc --cgroup --net --pid --fork mount -t proc proc /proc || fail 'nodes need namespaces'
      """;

  private final Path checkout = findCheckout();
  private final String run;
  private final Map<String, String> environment;

  private ThreeNodes(String run, Map<String, String> environment) {
    this.run = run;
    this.environment = environment;
  }

  /** Whatever registry an image names, the nodes will reach this one and no other. */
  static ThreeNodes notYetUp(String registries) {
    var nodes = new ThreeNodes("acceptance/target/nodes-" + ProcessHandle.current().pid(), Map.of(
        "KEELSON_NETWORK", NodeNetwork.reserved(), "KEELSON_PORT_BASE", Integer.toString(Ports.row(PORTS)),
        "KEELSON_REGISTRIES", registries, "KEELSON_OCI_RUNTIME", "crun,runc,crun"));
    // A test run that is interrupted must not leave nodes behind, nor a mount that ./dev clean cannot remove.
    Runtime.getRuntime().addShutdownHook(new Thread(nodes::closeIfUp));
    return nodes;
  }

  /** The third node will use the containerd and runc in this directory, which are on no other node's PATH. */
  ThreeNodes withRuntimeOnThirdNode(Path programs) {
    var changed = new HashMap<>(environment);
    changed.put("PATH", "/etc/keelson/runtime:" + System.getenv("PATH"));
    changed.put("KEELSON_OCI_RUNTIME", "crun,runc,runc");
    succeeds("mkdir -p $KEELSON_RUN/node3/config && ln -s '" + programs + "' $KEELSON_RUN/node3/config/runtime");
    return new ThreeNodes(run, changed);
  }

  /** Starts the nodes, which trust this registry's certificate. */
  ThreeNodes up(OutsideRegistry outside) {
    try {
      succeeds("mkdir -p " + SMALL_DISK + " && mount -t tmpfs -o size=2g keelson-test " + SMALL_DISK);
      succeeds("for certificates in $KEELSON_RUN/node{1,2,3}/etc/ssl/certs; do mkdir -p $certificates"
          + " && echo '" + outside.authority() + "' >$certificates/outside.pem; done");
      succeeds("./dev up && ./dev node 1 true");
      return this;
    } catch (RuntimeException | AssertionError failed) {
      close();
      throw failed;
    }
  }

  /** Skips the test on a machine that cannot run nodes. */
  static void assumePossible() {
    var probe = runningIn("run").run(OBSTACLE);
    assumeTrue(probe.exit() == 0, probe.err().strip());
  }

  /** The nodes that a developer has started in this run directory, with the variables of this process. */
  static ThreeNodes runningIn(String run) {
    return new ThreeNodes(run, Map.of());
  }

  private static Path findCheckout() {
    var home = Path.of(System.getProperty("keelson.home", "")).toAbsolutePath();
    var checkout = home;
    while (!Files.isExecutable(checkout.resolve("dev"))) {
      checkout = requireNonNull(checkout.getParent(), "no checkout above " + home);
    }
    return checkout;
  }

  /** In bash with {@code pipefail}, in the checkout, with kubectl as administrator. */
  Ran run(String command) {
    return Ran.of(shell(command), COMMAND_MAX, command);
  }

  /** As {@link #run}, for a command that the caller starts and stops. */
  ProcessBuilder shell(String command) {
    var builder = new ProcessBuilder("bash", "-o", "pipefail", "-c", QUICK_KUBECTL + command);
    builder.environment().putAll(environment);
    builder.environment().putAll(Map.of("KEELSON_RUN", run, "KEELSON_PRODUCT_BUILT", "yes",
        "KUBECONFIG", checkout.resolve(run).resolve("m1.kubeconfig").toString()));
    return builder.directory(checkout.toFile());
  }

  /** Returns the standard output. */
  String succeeds(String command) {
    var ran = run(command);
    if (ran.exit() != 0) {
      throw new AssertionError(
          command + " failed with " + ran + (ran.err().contains("etcdserver") ? storeWarnings() : ""));
    }
    return ran.out();
  }

  /** Until the command succeeds and its standard output is this text, apart from white space around it. */
  void until(String text, String command) {
    await(new Expectation(command, Kind.PRINTS, text));
  }

  /** Until the command succeeds and its standard output, a page or a table, contains this phrase. */
  void untilContains(String phrase, String command) {
    await(new Expectation(command, Kind.CONTAINS, phrase));
  }

  /** Until the command fails and its standard error contains this message. */
  void untilFails(String message, String command) {
    await(new Expectation(command, Kind.FAILS, message));
  }

  void await(Expectation expected) {
    Await.until(expected.toString(), CHANGE_MAX, this::evidence, () -> {
      var ran = run(expected.command());
      assertTrue(expected.isMetBy(ran.exit(), ran.out(), ran.err()), ran::toString);
      return true;
    });
  }

  /** Such as {@code containerd://1.6.20}. */
  String runtimeOf(String node) {
    return succeeds("kubectl get node " + node + " -o jsonpath={..containerRuntimeVersion}");
  }

  /** Running containers keep their files. */
  void removeLargeImagesFromSmallDisk() {
    succeeds("./dev node 3 ctr images ls | awk '$5 == \"MiB\" && $4 > 35 { print $1 }'"
        + " | xargs -r ./dev node 3 ctr images rm --sync");
  }

  private String storeWarnings() {
    return run("grep -E 'fdatasync|timed out|leader|pause' $KEELSON_RUN/*/log/member.log | sort -t, -k2,2 | tail -n 40")
        .out();
  }

  private String evidence() {
    return run("kubectl get pods -A -o wide; kubectl get events | tail -n 30; tail -n 5 $KEELSON_RUN/*/log/agent.log")
        .out() + storeWarnings();
  }

  /** Ends everything, whatever became of it. The disk goes even if somebody still looks at it. */
  @Override
  public void close() {
    // Like --wipe, which cannot come first, this does not wait for the pods.
    run("for node in ${KEELSON_RUN:?}/node[123]; do touch $node/discard-pods; done");
    run("./dev down; umount -l " + SMALL_DISK + "; ./dev down --wipe");
  }

  private void closeIfUp() {
    if (Files.exists(checkout.resolve(run))) {
      close();
    }
  }
}
