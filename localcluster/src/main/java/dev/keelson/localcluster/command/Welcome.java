package dev.keelson.localcluster.command;

import static dev.keelson.localcluster.plan.Scripts.quote;

import dev.keelson.localcluster.LocalCluster;
import dev.keelson.localcluster.kubeconfig.UserContext;
import dev.keelson.localcluster.kubectl.KubectlCommand;
import dev.keelson.localcluster.machine.Programs;
import dev.keelson.localcluster.plan.Caller;
import dev.keelson.localcluster.plan.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats the hints that {@code up} prints once the cluster is ready. */
final class Welcome {
  private Welcome() {}

  static String text(Layout layout, Caller caller, Optional<UserContext.Added> context) {
    boolean isSingleNode = layout.indexes().size() == 1;
    var sudo = layout.hasContainers() && !caller.isCheckout() ? "sudo " : "";
    var lines = new ArrayList<String>();
    lines.add((isSingleNode ? "One member is up" : "Three members are up")
        + (layout.hasContainers() ? (isSingleNode ? ", " : ", each ") + "in a node that runs pods" : "") + "."
        + context.map(added -> "\nThe context \"" + added.name() + "\" is the current one in " + added.file() + ".")
            .orElse("") + " Try:\n");
    if (context.filter(UserContext.Added::isUsual).isEmpty()) {
      lines.add("  export KUBECONFIG=" + quote(context.map(UserContext.Added::file).orElse(layout.kubeconfig(0))));
    }
    lines.add("  kubectl get nodes\n  kubectl create deployment web --image=nginx --replicas=3");
    lines.add(!layout.hasContainers() ? "  kubectl get pods --watch\n" : """
          kubectl expose deployment web --port=80 --type=NodePort
          curl http://%s:$(kubectl get service web -o jsonpath={.spec.ports[0].nodePort})  # of any node

          %s         # a shell in a node
        """.formatted(layout.ipv4().node(0), caller.isCheckout() ? "./dev node 1" : sudo + caller.command("ssh")));
    lines.add("""
          export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=%s
          etcdctl put greeting hello
          etcdctl get greeting
          etcdctl endpoint status --write-out=table
          curl -s %s/health

        Logs and data: %s   Stop the cluster: %s
        """.formatted(layout.indexes().stream().map(i -> "127.0.0.1:" + layout.clientPort(i))
        .collect(Collectors.joining(",")), layout.clientUrl(0), layout.directory(), sudo + caller.command("down")));
    return "\n" + String.join("\n", lines);
  }

  static List<String> missingClients() {
    var hints = new ArrayList<String>();
    if (Programs.find("etcdctl").isEmpty()) {
      hints.add("(etcdctl is in " + LocalCluster.home().resolve("bin") + ")");
    }
    if (Programs.find("kubectl").isEmpty()) {
      hints.add("(kubectl is not installed: " + KubectlCommand.HOW_TO_INSTALL + ")");
    }
    return hints;
  }
}
