package dev.keelson.agent.network.policy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.firewall.RuleSync;
import dev.keelson.agent.network.firewall.Tables;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Enforces network policies for the pods of a node. The rules stay when the agent stops; pods that start while it is
 * down cannot be reached until it runs again. The worker of its {@link RuleSync} computes and writes the rules;
 * informers only wake it.
 */
public final class NetworkPolicies implements AutoCloseable {
  /** The time between full rewrites, because loading another firewall may have damaged the rules. */
  private static final Duration RESYNC_PERIOD = Duration.ofSeconds(30);
  /** Refused policies are retried every five minutes, because finding them again is costly. */
  private static final int RESYNCS_PER_RETRY = 10;

  /** This file is missing if the kernel was started without IPv6. */
  private static final Path IPV6 = Path.of("/proc/net/if_inet6");

  private final PolicySettings settings;
  private final ApiClient client;
  private final RandomGenerator random;
  private final TypedInformer<NetworkPolicy> policies;
  private final TypedInformer<Node> nodes;
  private final Tables tables;
  private final RefusedPolicies refused;
  private final RuleSync ruleSync;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();

  /** Pods are only watched if there are network policies. */
  private final AtomicReference<Optional<PolicyPods>> pods = new AtomicReference<>(Optional.empty());

  private NetworkPolicies(PolicySettings settings, ApiClient client, TypedInformer<Node> nodes, InstantSource clock,
      RandomGenerator random, RuleReporter reporter) {
    this.settings = settings;
    this.client = client;
    this.random = random;
    this.nodes = nodes;
    this.tables = new Tables(settings.tools());
    this.refused = new RefusedPolicies(reporter);
    this.policies = TypedInformer.start(client, NetworkPolicy.TYPE, Selection.ALL, random);
    this.ruleSync = new RuleSync("network policies", new SyncWork(), RESYNC_PERIOD, clock, reporter);
  }

  /**
   * Starts enforcing.
   *
   * @param client a client that may watch policies, pods and namespaces
   * @param nodes all nodes of the cluster; the caller closes the informer
   */
  public static NetworkPolicies start(PolicySettings settings, ApiClient client, TypedInformer<Node> nodes,
      InstantSource clock, RandomGenerator random, RuleReporter reporter) {
    var started = new NetworkPolicies(settings, client, nodes, clock, random, reporter);
    started.policies.listen((before, after) -> {
      if (!before.map(NetworkPolicy::spec).equals(after.map(NetworkPolicy::spec))) {
        started.ruleSync.requestSync();
      }
    });
    nodes.listen((before, after) -> {
      if (!before.map(ProtectedNode::of).equals(after.map(ProtectedNode::of))
          || !before.map(ClusterNetwork::of).equals(after.map(ClusterNetwork::of))) {
        started.ruleSync.requestSync();
      }
    });
    started.ruleSync.requestSync();
    started.ruleSync.begin(CompletableFuture.allOf(started.policies.synced(), nodes.synced()));
    return started;
  }

  /** Completes when the node has a pod CIDR, and the policies known at that time are enforced for it. */
  public CompletableFuture<Void> ready() {
    return ready;
  }

  private final class SyncWork implements RuleSync.Work {
    private int resyncs;

    @Override
    public void apply() throws ToolFailure, InterruptedException {
      var protectedNode = nodes.lister().get(ObjectKey.of(settings.nodeName())).map(ProtectedNode::of);
      var all = enforced();
      if (protectedNode.isEmpty()) {
        return;
      }
      var podsByNamespace = all.isEmpty() ? PodsByNamespace.EMPTY : awaitPods().podsByNamespace();
      Function<List<NetworkPolicy>, List<RuleSet>> rules = some -> Stream.of(Family.values())
          .filter(family -> family == Family.IPV4 || Files.exists(IPV6))
          .map(family -> PolicyRules.of(some, podsByNamespace, protectedNode.get(), family)).toList();
      try {
        write(rules.apply(refused.effective(all)));
      } catch (ToolFailure | RuntimeException failed) {
        refused.find(all, some -> check(rules.apply(some)));
        write(rules.apply(refused.effective(all)));
      }
      if (!protectedNode.get().podNetworks().isEmpty()) {
        ready.complete(null);
      }
    }

    @Override
    public void rewrite() throws ToolFailure, InterruptedException {
      if (++resyncs % RESYNCS_PER_RETRY == 0 && refused.retry()) {
        apply();
      }
      if (!enforced().isEmpty()) {
        tables.rewrite();
      }
    }

    @Override
    public boolean isIntact() {
      return tables.isIntact();
    }
  }

  /** Returns the policies to enforce; none if the cluster has switched enforcement off. */
  private Collection<NetworkPolicy> enforced() {
    boolean on = nodes.lister().get(ObjectKey.of(settings.nodeName())).map(ClusterNetwork::of)
        .map(ClusterNetwork::networkPolicy).orElse(true);
    return on ? policies.lister().all() : List.of();
  }

  private void write(List<RuleSet> rules) throws ToolFailure, InterruptedException {
    for (var table : rules) {
      tables.apply(table);
    }
  }

  private void check(List<RuleSet> rules) throws ToolFailure, InterruptedException {
    for (var table : rules) {
      tables.check(table);
    }
  }

  private PolicyPods awaitPods() throws InterruptedException {
    if (pods.get().isEmpty()) {
      pods.set(Optional.of(PolicyPods.start(client, random, ruleSync::requestSync)));
    }
    var watched = pods.get().get();
    try {
      watched.synced().get();
      return watched;
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible); // Informers retry without limit.
    }
  }

  @Override
  public void close() {
    ruleSync.close();
    policies.close();
    pods.get().ifPresent(PolicyPods::close);
  }
}
