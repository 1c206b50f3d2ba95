package dev.keelson.agent.program;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.admission.AdmissionChecks;
import dev.keelson.agent.admission.AppArmor;
import dev.keelson.agent.admission.GroupsPolicy;
import dev.keelson.agent.admission.PodOsCheck;
import dev.keelson.agent.cgroup.CgroupDriver;
import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.csi.CsiDrivers;
import dev.keelson.agent.device.DraClaims;
import dev.keelson.agent.device.DraDrivers;
import dev.keelson.agent.device.plugin.DevicePlugins;
import dev.keelson.agent.fencing.FencedHandover;
import dev.keelson.agent.fencing.FencedPods;
import dev.keelson.agent.linux.OomScore;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.metrics.PodMetrics;
import dev.keelson.agent.metrics.RuntimeMetrics;
import dev.keelson.agent.network.podnetwork.CniRecords;
import dev.keelson.agent.network.podnetwork.FormerNetworks;
import dev.keelson.agent.network.podnetwork.NetworkSettings;
import dev.keelson.agent.node.DiskProbe;
import dev.keelson.agent.node.Heartbeats;
import dev.keelson.agent.node.LiveNode;
import dev.keelson.agent.node.NodeEvents;
import dev.keelson.agent.node.NodeInfo;
import dev.keelson.agent.node.Pressure;
import dev.keelson.agent.node.RemovedNodes;
import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.agent.node.join.MemberTransport;
import dev.keelson.agent.node.machine.LinuxMachine;
import dev.keelson.agent.node.machine.MachinePaths;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.agent.node.readiness.WorkerDeath;
import dev.keelson.agent.offline.OfflineStart;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.plugin.PluginRegistry;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.environment.Environment;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.pod.hook.Hooks;
import dev.keelson.agent.pod.lifecycle.StatusWriter;
import dev.keelson.agent.pod.probe.Prober;
import dev.keelson.agent.pod.staticpod.MirrorPods;
import dev.keelson.agent.pod.staticpod.StaticPods;
import dev.keelson.agent.runtime.CriCommands;
import dev.keelson.agent.runtime.CriContents;
import dev.keelson.agent.runtime.CriStreams;
import dev.keelson.agent.runtime.PodAdmission;
import dev.keelson.agent.runtime.PodNode;
import dev.keelson.agent.runtime.PodShutdown;
import dev.keelson.agent.runtime.RuntimeHealth;
import dev.keelson.agent.runtime.RuntimePods;
import dev.keelson.agent.runtime.RuntimeStart;
import dev.keelson.agent.runtime.archive.CtrImageStore;
import dev.keelson.agent.runtime.archive.ImageArchives;
import dev.keelson.agent.runtime.container.PodDependencies;
import dev.keelson.agent.runtime.container.RuntimeSettings;
import dev.keelson.agent.runtime.containerd.CniPlugins;
import dev.keelson.agent.runtime.containerd.Containerd;
import dev.keelson.agent.runtime.containerd.ContainerdConfig;
import dev.keelson.agent.runtime.containerd.CrictlConfig;
import dev.keelson.agent.runtime.containerd.NoProxy;
import dev.keelson.agent.runtime.containerd.ShimReaper;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import dev.keelson.agent.runtime.image.Pulls;
import dev.keelson.agent.server.MetricSources;
import dev.keelson.agent.server.NodeServer;
import dev.keelson.agent.server.NodeServerSettings;
import dev.keelson.agent.server.StatsProvider;
import dev.keelson.agent.server.UpgradeHandler;
import dev.keelson.agent.volume.VolumeMetrics;
import dev.keelson.agent.volume.Volumes;
import dev.keelson.agent.volume.job.VolumeService;
import dev.keelson.base.Product;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.MeteredTransport;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.client.informer.ObjectListener;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.upgrade.LocalUpgrades;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and connects all parts of a node's agent. The thread "start" starts them, while the main thread waits in
 * {@link #run} for a fatal error.
 */
final class NodeAgent {
  private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);

  /** The kubelet version that the agent is compatible with, and its own release for {@code keelson status}. */
  private static final String KUBELET_VERSION =
      "v" + Release.LATEST + ".0+keelson." + Product.version().replaceAll("[^\\p{Alnum}.]", "-");

  static final Path LOGS = Path.of("/var/log/pods");
  static final Path CONTAINERD_STATE = Path.of("/run/keelson/containerd");

  private static final int REPORTS_IN_FLIGHT = 8;
  /** This is kubelet's value. It is long enough for a driver's pod to be replaced. */
  private static final Duration DRIVER_GRACE = Duration.ofSeconds(30);

  private final AgentSettings settings;
  private final NodeAccess access;
  private final ApiClient client;
  private final ApiClient cluster;
  private final Closer parts;
  private final AtomicReference<Set<Pressure>> pressures = new AtomicReference<>(Set.of());
  private final SecureRandom random = new SecureRandom();
  private final Readiness readiness = new Readiness();
  private final AgentMetrics metrics = new AgentMetrics();
  private final CompletableFuture<Throwable> fatalError;
  private final CompletableFuture<Void> lockedOut = new CompletableFuture<>();
  private final AgentLifecycle lifecycle;
  private final NodeOffline offline;

  NodeAgent(AgentSettings settings, NodeAccess access, Closer parts, AgentLifecycle lifecycle) {
    this.settings = settings;
    this.access = access;
    this.client = new RestClient(new MeteredTransport(access.own(), metrics.requests(), ForwardClock.SYSTEM));
    this.cluster = new RestClient(new MeteredTransport(access.cluster(), metrics.requests(), ForwardClock.SYSTEM));
    this.parts = parts;
    this.lifecycle = lifecycle;
    this.fatalError = lifecycle.fatalError();
    this.offline = new NodeOffline(settings, lifecycle.flags().startsOffline(), client, random, parts);
  }

  /** Runs until a fatal error occurs, even one during the start, and returns that error. */
  Throwable run() throws IOException {
    Thread.setDefaultUncaughtExceptionHandler(WorkerDeath.handler(fatalError::complete));
    Threads.startPlatform("start", () -> {
      try {
        start();
      } catch (IOException refused) {
        fatalError.completeExceptionally(refused);
      } catch (InterruptedException | CriFailure | RuntimeException | Error broken) {
        LOG.error("Failed to start the agent", broken);
        fatalError.complete(broken);
      }
    });
    try {
      return fatalError.join();
    } catch (CompletionException refused) {
      throw new IOException(requireNonNull(refused.getCause()).getMessage(), refused);
    }
  }

  private void start() throws IOException, InterruptedException, CriFailure {
    var cgroups = prepareMachine();
    var socket = prepareRuntime(cgroups);
    var cri = parts.add(Cri.open(socket));
    var runtime = RuntimeStart.await(cri, socket, containerdData(), ForwardClock.SYSTEM);
    var events = startEventRecorder();
    var archives = importArchives(cri, runtime.getRuntimeName(), socket, events);
    var contents = new CriContents(cri, LOGS, settings.containers().pauseImage(), archives::images);
    stopOldShims(socket, cri, contents);
    var machine = LinuxMachine.open(MachinePaths.DEFAULT, settings.data());
    var allocatable = machine.allocatable(settings.limits().podsMax(), cgroups.reserve(machine));
    var podGroups = cgroups.open(cri, machine);
    var selfTest = new NodeSelfTest(settings, readiness, events);
    var health = parts.add(RuntimeHealth.open(cri, pressures::get, readiness));
    var devices = new NodeDevices(settings, parts, metrics);
    var fenced = parts.add(NodeFencing.open(settings.name(), lifecycle.flags(), podGroups, client, events));
    var heartbeats = register(machine, runtime, allocatable, health, events, devices.plugins(), fenced);
    health.start(heartbeats::reportNow, new DiskProbe(settings.data()));
    var nodes = watchNodes(heartbeats);
    var nodeDns = NodeDns.start(settings, offline.client(cluster), random, readiness, parts);
    var dependencies = podDependencies(cri, allocatable, podGroups, devices, fenced);
    dependencies.volumes().reportTo(events, readiness.part("volume setup"));
    var podSettings = runtimeSettings(machine, runtime.getRuntimeName());
    var reports = startStatusWriter();
    var mirrors = startMirrors(nodes, reports);
    var staticPods = parts.add(new StaticPods(settings.manifests(), settings.name(), mirrors, ForwardClock.SYSTEM));
    lifecycle.notifyReady();
    archives.awaitImported();
    var admission = admission(nodes, health, devices);
    var statusSink = offline.reports(staticPods.reports(reports::offer));
    var node = parts.add(PodNode.start(dependencies, podSettings,
        new PodNode.Dependencies(statusSink, events, admission, ForwardClock.SYSTEM, fatalError::complete)));
    var volumes = NodeVolumes.recover(settings, cluster, new BackupPods(node, dependencies));
    lifecycle.supervise(new NodeShutdown(new PodShutdown(node, cri), readiness, reports, () -> ownNode(nodes),
        new FencedHandover(client, events, nodes.lister()::all), volumes.replicated()));
    watchPodNetwork(nodes, node);
    devices.report(heartbeats, nodes, node, dependencies.devices());
    staticPods.start(node::podChanged);

    // The remaining steps need the API or the saved state. Static pods start first, as one may serve the API.
    boolean online = awaitCluster(heartbeats, reports, dependencies, events, nodes);
    var network = new NodeNetworking(settings, offline.client(cluster), random, events, readiness, fatalError::complete,
        offline.current()).open(networkSettings(), nodes, nodeDns, selfTest, offline.disputed(), parts, metrics);
    if (online) {
      reports.catchUp();
    }
    NodeSharedImages.start(settings, access.own(), archives, online, parts);
    watchPods(node, mirrors, network);
    var pods = new RuntimePods(node, dependencies, podSettings);
    var maintenance = new NodeMaintenance(settings, dependencies, pods, contents);
    offline.awaitCurrent(() -> maintenance.rotateLogs(LOGS));
    node.markSynced();
    fenced.adopt(node.activePods(), podGroups::directory);
    var jobs = volumes.start(client, nodes.lister(), events, metrics, parts);
    maintenance.start(node, LOGS, events, now -> {
      pressures.set(now);
      heartbeats.reportNow();
    }, parts, metrics);
    startServer(cri, pods, maintenance.stats(machine, parts), podGroups.driver(), nodes, dependencies, jobs);
  }

  private PreemptingAdmission admission(TypedInformer<Node> nodes, RuntimeHealth health, NodeDevices devices) {
    var rules = lifecycle.rejectDuringShutdown(admissionRules(nodes, health, devices));
    return new PreemptingAdmission(rules, nodes, settings.name());
  }

  private boolean awaitCluster(Heartbeats heartbeats, StatusWriter reports, PodDependencies dependencies,
      EventRecorder events, TypedInformer<Node> nodes) throws CriFailure, InterruptedException {
    boolean online = offline.awaitCluster(heartbeats, reports, dependencies, events);
    // Not earlier, or the clone of a node would overwrite the original's list of volumes in use.
    var _ = nodes.listen(dependencies.volumes().drivers()::nodeChanged);
    return online;
  }

  private NodeCgroups prepareMachine() throws IOException, InterruptedException {
    OomScore.protect(Path.of("/proc/self"), "the agent");
    var cgroups = new NodeCgroups(settings);
    NodeBaseline.record(settings);
    CniRecords.repair(networkSettings());
    NodeBaseline.podsMount().create(settings.data().resolve("pods"));
    return cgroups;
  }

  private TypedInformer<Node> watchNodes(Heartbeats heartbeats) {
    var nodes = parts.add(TypedInformer.start(offline.client(cluster), Node.TYPE, Selection.ALL, random));
    var _ = nodes.listen(heartbeats::nodeChanged); // ends with the informer
    return nodes;
  }

  private EventRecorder startEventRecorder() {
    return parts.add(EventWriter.start(client, ForwardClock.SYSTEM))
        .recorder(new EventSource("kubelet", settings.name()));
  }

  private StatusWriter startStatusWriter() throws IOException {
    return parts.add(StatusWriter.start(client, REPORTS_IN_FLIGHT, ForwardClock.SYSTEM, settings.data()
        .resolve("reports")));
  }

  private MirrorPods startMirrors(TypedInformer<Node> nodes, StatusWriter reports) {
    return parts.add(
        MirrorPods.start(client, () -> ownNode(nodes), offline.readiness(reports::offer), ForwardClock.SYSTEM));
  }

  private Optional<Path> containerdData() {
    return settings.runtime().isEmpty() ? Optional.of(settings.data()) : Optional.empty();
  }

  private Optional<Node> ownNode(TypedInformer<Node> nodes) {
    return nodes.lister().get(ObjectKey.of(settings.name()));
  }

  private Heartbeats register(LinuxMachine machine, VersionResponse runtime, Map<String, String> allocatable,
      RuntimeHealth health, EventRecorder events, DevicePlugins plugins, FencedPods fenced) throws IOException {
    var info = new NodeInfo(settings.name(), settings.addresses(), settings.external().texts(),
        machine.capacity(settings.limits().podsMax()), settings.labels(), settings.taints(), settings.providerId(),
        machine.machine(nameAndVersion(runtime), KUBELET_VERSION));
    var registration = new StoredRegistration(settings.data(), new RemovedNodes(client),
        new MachineRouting(List.of())::has, fatalError::completeExceptionally, () -> lockedOut.complete(null));
    var heartbeats = parts.add(Heartbeats.start(client,
        new LiveNode(info, allocatable, machine.ids(), settings.port(), health, events, plugins::counts),
        registration, fenced, ForwardClock.SYSTEM, random));
    parts.add(fenced.keepLease(heartbeats::renewNow));
    return heartbeats;
  }

  private ImageArchives importArchives(Cri cri, String runtimeName, Path socket, EventRecorder events) {
    // First, so that an imported image is not taken for the result of an interrupted pull.
    Pulls.recover(cri, settings.data().resolve(RuntimeSettings.PULL_RECORDS));
    var store = new CtrImageStore(runtimeName, socket, name -> hasImage(cri, name), cri.images()::sync);
    var packaged = Optional.ofNullable(System.getProperty("keelson.home")).map(home -> Path.of(home, "share/images"));
    var node = NodeEvents.reference(settings.name());
    return parts.add(ImageArchives.start(packaged, settings.imageDirectory(), NodeSharedImages.directory(settings),
        settings.data().resolve("imported-images.json"), store,
        failure -> events.record(node, EventType.WARNING, "FailedToImportImages", failure)));
  }

  private static boolean hasImage(Cri cri, String image) {
    try {
      return cri.images().find(image).isPresent();
    } catch (CriFailure _) {
      return false;
    }
  }

  /** Does nothing with an external runtime, whose shims are not the agent's. */
  private void stopOldShims(Path socket, Cri cri, CriContents contents) {
    if (settings.runtime().isEmpty()) {
      cri.onRemoved(parts.add(ShimReaper.start(socket, contents::sandboxIds, ForwardClock.SYSTEM))::removed);
    }
  }

  private RuntimeSettings runtimeSettings(LinuxMachine machine, String runtimeName) {
    return new RuntimeSettings(settings.data().resolve("pods"), LOGS, settings.name(), settings.addresses(),
        settings.cluster().dns(), settings.cluster().domain(), settings.cluster().resolvers(),
        machine.memoryBytes(), runtimeName,
        settings.containers().options().seccompDefault(), settings.containers().options().verifiesPulls());
  }

  private PodDependencies podDependencies(Cri cri, Map<String, String> allocatable, PodCgroups cgroups,
      NodeDevices devices, FencedPods fenced) throws IOException {
    var commands = new CriCommands(cri);
    var reader = offline.client(client);
    var objects = new ReferencedObjects(reader);
    long memoryBytes = Quantity.parse(allocatable.getOrDefault("memory", "0")).value();
    var volumes = parts.add(Volumes.open(settings.data().resolve("pods"), reader, settings.name(), memoryBytes,
        ForwardClock.SYSTEM, PluginDirectories.DEFAULT));
    var calls = new RuntimeMetrics(ForwardClock.SYSTEM);
    cri.reportTo(calls);
    metrics.add(calls::families);
    var podMetrics = new PodMetrics(ForwardClock.SYSTEM);
    metrics.add(podMetrics::families);
    return new PodDependencies(cri, cgroups, volumes, objects, new Environment(objects, allocatable),
        parts.add(Prober.start(commands, ForwardClock.SYSTEM, random)), new Hooks(commands, ForwardClock.SYSTEM),
        devices(volumes.drivers(), devices.plugins()), devices.allocations(), podMetrics, fenced);
  }

  private DraClaims devices(CsiDrivers storage, DevicePlugins plugins) throws IOException {
    var drivers = parts.add(new DraDrivers(client, settings.name(), DRIVER_GRACE));
    parts.add(PluginRegistry.start(PluginDirectories.DEFAULT,
        Map.of(DraDrivers.PLUGIN_TYPE, drivers, CsiDrivers.PLUGIN_TYPE, storage, DevicePlugins.PLUGIN_TYPE, plugins)));
    drivers.removeStaleSlices();
    return parts.add(new DraClaims(settings.data().resolve("devices"), client, drivers));
  }

  private NetworkSettings networkSettings() {
    return NetworkSettings.of(settings.name(), NodeNetworking.CNI_CONFIG_DIR, client, settings.cluster().podMtu());
  }

  private Path prepareRuntime(NodeCgroups cgroups) throws IOException, InterruptedException {
    if (settings.runtime().isPresent()) {
      CrictlConfig.HERE.create(settings.runtime().get());
      return settings.runtime().get();
    }
    var root = settings.data().resolve("containerd");
    var cni = networkSettings().directories().prepare(CniPlugins.find(CniPlugins.DIRECTORIES));
    var config = new ContainerdConfig(root, CONTAINERD_STATE, cni.configurations(),
        settings.containers().pauseImage(), settings.containers().ociRuntime(), settings.containers().registries())
        .withPlugins(cni.plugins()).withSystemdCgroup(cgroups.isSystemd())
        .withDropIns(settings.containers().dropIns());
    Tools.HOST.run(config.ociRuntime(), "--version"); // fails early, instead of once for each pod
    var noProxy = NoProxy.of(settings.addresses(), settings.cluster().dns());
    parts.add(Containerd.start(config, noProxy, settings.data().resolve("containerd.log")));
    CrictlConfig.HERE.create(config.socket());
    return config.socket();
  }

  private static String nameAndVersion(VersionResponse runtime) {
    return runtime.getRuntimeName() + "://" + runtime.getRuntimeVersion().replaceFirst("~.*", "");
  }

  /** Returns the admission checks. Those that need the Node are skipped while it is unknown. */
  private PodAdmission admissionRules(TypedInformer<Node> nodes, RuntimeHealth health, NodeDevices devices) {
    boolean hasAppArmor = AppArmor.isEnabled(MachinePaths.DEFAULT.sys());
    return (running, pod) -> PodOsCheck.refusal(pod)
        .or(() -> devices.refusal(running, pod))
        .or(() -> ownNode(nodes).map(node -> devices.remainder(node, pod))
            .flatMap(node -> AdmissionChecks.refusal(node, running, pod, health.pressures())))
        .or(() -> settings.limits().sysctls().refusal(pod))
        .or(() -> health.hasGroupsPolicy().flatMap(supported -> GroupsPolicy.refusal(supported, pod)))
        .or(() -> AppArmor.refusal(hasAppArmor, pod))
        .map(refusal -> new Signal.PodRejected(refusal.reason(), refusal.message()));
  }

  /** Recreates sandboxes if the node registers again with another pod CIDR. Call it before the network starts. */
  private void watchPodNetwork(TypedInformer<Node> nodes, PodNode node) {
    var before = FormerNetworks.configured(NodeNetworking.CNI_CONFIG_DIR);
    var _ = nodes.listen((_, after) -> after.filter(object -> object.name().equals(settings.name()))
        .ifPresent(own -> node.leaveNetworks(FormerNetworks.formerAmong(before, own)))); // ends with the informer
  }

  private void watchPods(PodNode node, MirrorPods mirrors, ObjectListener<Pod> network) {
    var pods = parts.add(TypedInformer.start(
        offline.client(client), Pod.TYPE, OfflineStart.podsOf(settings.name()), random,
        StaticPods::removeSourceAnnotation));
    pods.listen((before, after) -> {
      notify(node::podChanged, before.filter(pod -> !MirrorPods.isMirror(pod)),
          after.filter(pod -> !MirrorPods.isMirror(pod)));
      notify(mirrors::mirrorChanged, before.filter(MirrorPods::isMirror), after.filter(MirrorPods::isMirror));
    });
    pods.listen(network);
    pods.synced().join();
    var _ = lockedOut.thenRun(() -> pods.lister().all().stream()
        .filter(pod -> !MirrorPods.isMirror(pod)).forEach(pod -> node.podChanged(Optional.of(pod), Optional.empty())));
  }

  private static void notify(ObjectListener<Pod> listener, Optional<Pod> before, Optional<Pod> after) {
    if (before.isPresent() || after.isPresent()) {
      listener.changed(before, after);
    }
  }

  private void startServer(Cri cri, RuntimePods pods, StatsProvider stats, CgroupDriver driver,
      TypedInformer<Node> nodes, PodDependencies dependencies, VolumeService jobs) throws IOException {
    var volumes = dependencies.volumes();
    var credentials = new ServingIdentity(settings);
    var certificate = parts.add(credentials.certificate(client, lifecycle.flags().certificateRequests()));
    var serverSettings = new NodeServerSettings(settings.name(), credentials.listenAddress(), certificate.initial(),
        credentials.caCertificates(), Path.of("/var/log"), credentials.configuration(driver), settings.flags());
    var volumeMetrics = new VolumeMetrics(volumes, ForwardClock.SYSTEM, task -> Threads.startPlatform("claims", task));
    metrics.add(() -> volumeMetrics.read(pods.pods()));
    metrics.add(certificate::metrics);
    if (access.own() instanceof MemberTransport member) {
      metrics.add(member::metrics);
    }
    var server = parts.add(NodeServer.open(serverSettings, client, pods, new CriStreams(cri), stats,
        new MetricSources(metrics::all, dependencies.prober()::metrics),
        NodeAccess.peerProbes(settings, nodes.lister())::probe, jobs,
        new UpgradeHandler(parts.add(LocalUpgrades.ofThisProcess()), access.own()), ForwardClock.SYSTEM));
    certificate.start(server::setCertificate, () -> settings.external()
        .exclusive(settings.name(), nodes.lister().all()));
    for (var follower : access.followRotations(settings, server, certificate, volumes)) {
      parts.add(follower);
      var _ = nodes.listen((_, after) -> after.ifPresent(follower::nodeChanged)); // ends with the informer
    }
    var _ = nodes.listen((_, after) -> {
      if (after.isEmpty()) {
        server.forgetTokens(); // those of a removed machine must not work for another minute
      }
    });
    parts.add(NodeAccess.tunnel(settings, credentials.listenAddress()));
    LOG.info("Serving the kubelet API (logs, exec, metrics) on port {}", settings.port());
  }
}
