package dev.keelson.acceptance.odd;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The odd tenant and the bystander, each in a namespace. The odd one sorts first, which makes it win ties. */
public record Tenants(Shell shell, Path directory, long seed) {
  private static final String CLUSTER_WIDE = "pv,storageclasses,priorityclasses,runtimeclasses,nodes,csr,clusterroles";
  private static final int STAGES = 3;

  /** Runs a command that has to succeed, with kubectl as administrator, and returns its output. */
  public interface Shell {
    String succeeds(String command);
  }

  public String bystander() {
    return "bystander-" + seed;
  }

  private String odd() {
    return "an-odd-tenant-" + seed;
  }

  /** Starts an application of the bystander, and waits until all of its parts work. */
  public void startApplication(String name) {
    shell.succeeds("""
        set -e
        kubectl get namespace %1$s >/dev/null 2>&1 || kubectl create namespace %1$s
        sed s/NAME/%2$s/ %3$s | kubectl -n %1$s create -f -
        for kind in daemonset deployment statefulset; do kubectl -n %1$s rollout status $kind/%2$s --timeout=300s; done
        kubectl -n %1$s wait job/%2$s --for=condition=Complete --timeout=300s
        """.formatted(bystander(), name, OddObjects.FILES.resolve("bystander.yaml")));
  }

  /** Creates so many changed copies of each sample. A quota limits the tenant, as it would in a shared cluster. */
  public void createOddObjects(int copies, int podsMax) throws IOException {
    var inUse = shell.succeeds("kubectl get nodes,services,pods -A -o jsonpath='{range .items[*]}"
        + "{.status.addresses[0].address} {.spec.clusterIP} {.status.podIP} {end}'");
    var objects = new OddObjects(seed,
        List.of(inUse.split(" ", -1)).stream().filter(address -> address.matches("[\\d.]+")).sorted().toList());
    shell.succeeds("""
        set -e
        kubectl create namespace %1$s
        kubectl -n %1$s create quota limit --hard=pods=%2$d,persistentvolumeclaims=%2$d,count/jobs.batch=%2$d
        kubectl -n %1$s wait quota/limit --for=jsonpath={.status.used.pods}=0 --timeout=300s
        kubectl -n %1$s wait serviceaccount/default --for=create --timeout=300s
        """.formatted(odd(), podsMax));
    var unchanged = objects.unchanged();
    var changed = objects.changed(copies);
    int accepted = 0;
    for (int stage = 0; stage < STAGES; stage++) {
      shell.succeeds("kubectl create -f " + write(unchanged, stage));
      var answers = shell.succeeds("kubectl create -o name -f " + write(changed, stage) + " 2>&1 || true");
      accepted += (int) answers.lines().filter(line -> line.matches("[a-z0-9.]+/odd-\\w+")).count();
      assertEquals(List.of(), answers.lines().filter(line -> line.contains("(InternalError)")).toList());
    }
    System.out.printf("odd objects: seed %d, %d of %d are valid%n", seed, accepted, changed.size());
    assertTrue(accepted * 4 > changed.size(), accepted + " of " + changed.size() + " objects are valid: too few");
  }

  /** What would keep the tenant's own pods out comes after them: workloads use up the quota, and limits refuse. */
  private static int stage(String kind) {
    if (kind.matches("LimitRange|ResourceQuota")) {
      return 2;
    }
    return kind.matches("Replica.*|Deployment|.*Set|.*Job") ? 1 : 0;
  }

  /** Returns kubectl's arguments for the objects of a stage. */
  private String write(List<ObjectNode> objects, int stage) throws IOException {
    var text = objects.stream()
        .filter(object -> stage(object.path("kind").asText()) == stage)
        .map(ObjectNode::toString).collect(joining("\n"));
    return Files.writeString(directory.resolve("odd.json"), text) + " --validate=false -n " + odd();
  }

  /** Everything has to go. Pods are hurried, because a valid grace period may be years. */
  public void deleteAll() {
    shell.succeeds("""
        set -e
        kubectl -n %1$s delete rc,rs,deployments,daemonsets,statefulsets,jobs,cronjobs --all --wait=false
        kubectl delete namespace %1$s %2$s --wait=false
        kubectl delete %3$s -l %4$s --wait=false
        kubectl -n %1$s delete pods --all --grace-period=1 --wait=false
        kubectl wait namespace/%1$s namespace/%2$s --for=delete --timeout=300s
        """.formatted(odd(), bystander(), CLUSTER_WIDE, OddObjects.LABEL));
  }
}
