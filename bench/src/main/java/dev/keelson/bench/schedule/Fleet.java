package dev.keelson.bench.schedule;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.scheduler.place.Placement;
import dev.keelson.orchestrator.scheduler.place.RandomChoice;
import dev.keelson.orchestrator.scheduler.place.Scheduler;
import dev.keelson.orchestrator.scheduler.plugin.Profile;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterState;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodsOnly;
import dev.keelson.orchestrator.scheduler.snapshot.read.NodeReader;
import dev.keelson.orchestrator.scheduler.snapshot.read.PodReader;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Schedules pods of ten Deployments onto nodes in three zones, and starts over when the cluster is full. One JMH thread
 * uses an instance.
 */
public final class Fleet {
  private static final int ZONES = 3;
  private static final int APPS = 10;

  /** The load tests of Kubernetes' scalability group use the same value. */
  private static final int PODS_PER_NODE = 30;

  private static final Profile DEFAULT_PROFILE = SchedulerConfiguration.defaults().profiles().firstEntry().getValue();

  private final int nodes;
  private final Constraint desired;
  private final SplittableRandom random = new SplittableRandom(1);
  private ClusterState state = new ClusterState();
  private int pods;
  private int start;

  /** The constraints of the pods, besides resources. */
  public enum Constraint {
    NOTHING,
    /** A topology spread constraint over zones, with a maxSkew of 5. */
    EVEN_ZONES,
    /** A preferred anti-affinity to pods of the same Deployment. */
    OTHER_NODES
  }

  public Fleet(int nodes, Constraint desired) {
    this.nodes = nodes;
    this.desired = desired;
    fill();
  }

  private void fill() {
    state = new ClusterState();
    for (int i = 0; i < nodes; i++) {
      var node = JsonNodeFactory.instance.objectNode();
      node.putObject("metadata").put("name", "node-" + i).putObject("labels")
          .put("kubernetes.io/hostname", "node-" + i).put("topology.kubernetes.io/zone", "zone-" + i % ZONES);
      node.putObject("status").putObject("allocatable").put("cpu", "8").put("memory", "32Gi").put("pods", "110");
      state.put(NodeReader.read(Node.of(node)));
    }
  }

  /** Parses and schedules one pod, and returns whether it got a node. */
  public boolean place() {
    if (pods > 0 && pods % (nodes * PODS_PER_NODE) == 0) {
      fill();
    }
    var pod = PodReader.read(Pod.of(pod(pods++)));
    var snapshot = state.snapshot(new Deployments());
    return switch (Scheduler.place(pod, snapshot, DEFAULT_PROFILE, new RandomChoice(start, random))) {
      case Placement.On(var node, var _, var looked) -> {
        start = (start + looked) % nodes;
        state.assume(pod, node.name());
        yield true;
      }
      case Placement.Nowhere _ -> false;
    };
  }

  private ObjectNode pod(int ordinal) {
    var app = "app-" + ordinal % APPS;
    var pod = JsonNodeFactory.instance.objectNode();
    pod.putObject("metadata").put("name", "pod-" + ordinal).put("namespace", "default").put("uid", "uid-" + ordinal)
        .putObject("labels").put("app", app).put("pod-template-hash", "66699476fc");
    var spec = pod.putObject("spec").put("schedulerName", "default-scheduler");
    spec.putArray("containers").addObject().put("name", "c").put("image", "nginx").putObject("resources")
        .putObject("requests").put("cpu", "100m").put("memory", "500Mi");
    var selector = JsonNodeFactory.instance.objectNode();
    selector.putObject("matchLabels").put("app", app);
    switch (desired) {
      case NOTHING -> { }
      case EVEN_ZONES -> spec.putArray("topologySpreadConstraints").addObject().put("maxSkew", 5)
          .put("topologyKey", "topology.kubernetes.io/zone").put("whenUnsatisfiable", "DoNotSchedule")
          .set("labelSelector", selector);
      case OTHER_NODES -> spec.putObject("affinity").putObject("podAntiAffinity")
          .putArray("preferredDuringSchedulingIgnoredDuringExecution").addObject().put("weight", 10)
          .putObject("podAffinityTerm").put("topologyKey", "kubernetes.io/hostname").set("labelSelector", selector);
    }
    return pod;
  }

  /** Pods of one deployment are siblings. */
  private static final class Deployments extends PodsOnly {
    @Override
    public Optional<LabelSelector> siblings(PodInfo pod) {
      return Optional.of(LabelSelector.ofLabels(pod.id().labels()));
    }
  }
}
