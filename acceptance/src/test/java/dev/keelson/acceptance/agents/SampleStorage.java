package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The tests' CSI drivers on some nodes, and a namespace for their users. Closing it checks that the cluster kept to the
 * specification and left nothing behind.
 */
final class SampleStorage implements AutoCloseable {
  static final Path MANIFESTS = Path.of("src", "test", "resources", "storage").toAbsolutePath();

  private static final String REGISTERED = "kubectl get csinodes -o jsonpath='{..drivers..name}'";

  /** Prints what is left of CSI volumes in the API, in the array and on the nodes. */
  private static final String LEFTOVERS = """
      kubectl get volumeattachments -o name
      kubectl get pv -o jsonpath='{.items[*].spec.csi.volumeHandle}'
      kubectl get nodes -o yaml | awk '/kubernetes.io.csi.*\\^/'
      find $ARRAY -name attached -o -name 'staged-*' -o -name 'published-*' -o -name disk -exec losetup -j {} ';'
      for node in 1 2 3; do ./dev node $node awk '/kubernetes.io.csi|.array.volumes/' /proc/1/mountinfo; done
      find $KEELSON_RUN/node?/lib/kubelet -regextype egrep \\
        -regex '.*/kubernetes.io/csi/([^/]+/[0-9a-f]{64}|volumeDevices/(pvc-.*|.*/.*))'
      find $KEELSON_RUN/node?/lib/keelson-agent/pods -maxdepth 3 -name 'kubernetes.io~csi'""";

  /** Loop devices belong to the machine, so none may stay after a failure. Topology labels outlive their driver. */
  private static final String UNINSTALL = """
      kubectl delete namespace storage --ignore-not-found --wait=false
      command kubectl delete --cascade=foreground --ignore-not-found --timeout=300s -f $ARRAY/driver.yaml
      find $ARRAY -name disk -exec losetup --noheadings --output NAME -j {} ';' | xargs -r losetup -d
      rm -rf $ARRAY $KEELSON_RUN/node?/lib/kubelet/plugins{,_registry}/{{disk,limited,inline}.example,*.azure}.com*
      kubectl label nodes --all example.com/zone-""";

  private final ThreeNodes nodes;
  private final StorageArray array;
  private final CsiSidecars sidecars;

  SampleStorage(ThreeNodes nodes, List<String> nodeNames) throws IOException {
    var run = Path.of(nodes.succeeds("realpath $KEELSON_RUN").strip());
    this.nodes = nodes;
    this.array = new StorageArray(Files.createDirectory(run.resolve("array")));
    var driver = PodProgram.insert(CsiPlugin.class, Files.readString(MANIFESTS.resolve("driver.yaml")))
        .replace("NODE_NAMES", String.join(", ", nodeNames)).replace("ARRAY_DIRECTORY", array.root().toString());
    Files.writeString(array.root().resolve("driver.yaml"), driver);
    try {
      nodes.succeeds(command("kubectl create namespace storage && command kubectl apply -f $ARRAY/driver.yaml"));
      nodes.until("serviceaccount/default", command("kubectl get serviceaccount default -o name"));
      nodes.until(Integer.toString(nodeNames.size() * CsiPlugin.DRIVERS.size()), REGISTERED + " | wc -w");
      this.sidecars = new CsiSidecars(run.resolve("m1.kubeconfig"), array);
    } catch (RuntimeException | AssertionError failed) {
      nodes.run(command(UNINSTALL));
      throw failed;
    }
  }

  /** Gives a command the users' namespace, and the directory of the {@link StorageArray} as {@code $ARRAY}. */
  String command(String text) {
    return "ARRAY='" + array.root() + "'; " + text.replaceAll("(?<!command )kubectl (?!-n )", "kubectl -n storage ");
  }

  @Override
  public void close() throws IOException {
    try (sidecars) {
      nodes.succeeds(command("find $ARRAY -name '*.fault' -delete; kubectl delete namespace storage --timeout=300s"));
      nodes.until("", command("set -e\n" + LEFTOVERS));
    } finally {
      var violations = array.violations();
      nodes.succeeds(command(UNINSTALL));
      assertEquals("", violations, "violations of the specification");
    }
    nodes.until("", REGISTERED);
  }
}
