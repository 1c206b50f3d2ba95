package dev.keelson.localcluster.plan;

import dev.keelson.localcluster.plan.Step.Delete;
import dev.keelson.localcluster.plan.Step.Print;
import dev.keelson.localcluster.plan.Step.RemoveGroup;
import dev.keelson.localcluster.plan.Step.Run;
import dev.keelson.localcluster.plan.Step.Stop;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Plans the steps that stop a local cluster, or clean up after a killed {@code up}. Needs none of the settings. */
public final class DownPlan {
  /** Marker files that exist during a stop or a wipe, so that the next {@code up} completes one that was killed. */
  static final String STOPPING = ".stopping";
  private static final String WIPING = ".wiping";

  private DownPlan() {}

  public static List<Step> stop(Layout layout, ObservedState running, boolean isRoot, Host.Firewall firewall) {
    var steps = new ArrayList<Step>();
    if (running.hasMembers()) {
      steps.add(touchMarker(layout, STOPPING));
    }
    if (running.processes().contains(Layout.HOLLOW)) {
      steps.addAll(List.of(new Stop(List.of(Layout.HOLLOW)), new Print("stopped the hollow nodes")));
    }
    if (!running.members().isEmpty()) {
      steps.addAll(List.of(new Stop(running.members()), stoppedMessage(running.members(), "member")));
    }
    if (!running.nodes().isEmpty()) {
      steps.add(new Stop(running.nodes()));
    }
    if (isRoot) {
      Stream.concat(Stream.of(Layout.HUB), ObservedState.NODES.stream())
          .forEach(part -> steps.add(new RemoveGroup(layout.name(part))));
      steps.addAll(NetworkPlan.remove(layout, running));
      steps.addAll(EgressPlan.remove(layout, firewall));
    }
    if (running.files().contains("port-base") || running.files().contains("up.conf")) {
      steps.add(new Delete(Stream.concat(processes().map(layout::pidFile), Stream.of(layout.file(STOPPING))).toList()));
    }
    if (!running.nodes().isEmpty()) {
      steps.add(stoppedMessage(running.nodes(), "node"));
    }
    return steps;
  }

  /** Makes the nodes kill their pods in the following {@link #stop}, because their data is about to be deleted. */
  public static List<Step> discardPods(Layout layout) {
    return ObservedState.NODES.stream().map(node -> touchMarker(layout, node + "/discard-pods")).toList();
  }

  /** The step may fail, because a full disk must not prevent {@code down}. */
  private static Step touchMarker(Layout layout, String file) {
    return Run.of("touch", layout.file(file).toString()).optional();
  }

  private static Print stoppedMessage(List<String> names, String noun) {
    return new Print("stopped " + names.size() + " " + noun + (names.size() == 1 ? "" : "s"));
  }

  /** Deletes only files that {@code up} creates. The settings go last, because they identify a cluster's directory. */
  public static List<Step> wipe(Layout layout) {
    var data = Stream.of(ObservedState.NODES.stream(),
        ObservedState.MEMBERS.stream().flatMap(member -> Stream.of(member + ".etcd", member + ".kubeconfig")),
        processes().map(process -> process + ".log"),
        Stream.of(Layout.STORE_ADMINS, Layout.STORE_ADMINS_SOCKET, Layout.PEER_TLS),
        Stream.of("pki", "images", "join", "join.new", "node.sh", "registry.key", "registry.yml", "forwarder.conf",
            "node-bin", "lab.kubeconfig", "contexts", ".draft", "network", "port-base", "up.conf", WIPING))
        .flatMap(names -> names);
    return List.of(touchMarker(layout, WIPING), new Delete(data.map(layout::file).toList()),
        new Print("deleted the cluster's data"));
  }

  /** Whether a {@link #wipe} was killed, and has left a part of the data. */
  public static boolean isHalfWiped(ObservedState running) {
    return running.files().contains(WIPING);
  }

  /** Every process that a cluster may have. */
  public static Stream<String> processes() {
    return Stream.of(ObservedState.NODES, ObservedState.MEMBERS,
        List.of(Layout.HOLLOW, Layout.FORWARDER, Layout.REGISTRY)).flatMap(List::stream);
  }
}
