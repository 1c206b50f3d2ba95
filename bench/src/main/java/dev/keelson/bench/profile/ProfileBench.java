package dev.keelson.bench.profile;

import dev.keelson.base.time.Time;
import dev.keelson.bench.contest.JitWarmUp;
import dev.keelson.bench.kube.ApiLoads;
import dev.keelson.bench.kube.FleetBench;
import dev.keelson.bench.load.Dataset;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Window;
import dev.keelson.bench.measure.Work;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.ApiServers;
import dev.keelson.bench.peer.Cluster;
import dev.keelson.bench.peer.KubeApiserver;
import dev.keelson.bench.peer.KubeCluster;
import dev.keelson.bench.peer.ServerProgram;
import dev.keelson.bench.report.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Profiles the CPU time of warmed-up members under one workload, by thread and by stage. */
public final class ProfileBench {
  private static final int MEMBERS = 3;

  private final ServerProgram peer;
  private final Window window;
  private final Path dataParent;
  private final Time time;
  private final Consumer<String> progress;

  public ProfileBench(ServerProgram peer, Window window, Path dataParent, Time time, Consumer<String> progress) {
    this.peer = peer;
    this.window = window;
    this.dataParent = dataParent;
    this.time = time;
    this.progress = progress;
  }

  /** Profiles a workload of the store. */
  public List<Table> profileStore(Workload workload) throws IOException, InterruptedException {
    try (var cluster = Cluster.start(peer, MEMBERS, dataParent, time)) {
      Dataset.fill(peer.name(), cluster.target());
      new JitWarmUp(List.of(workload), time, progress).run(peer.name(), cluster.target());
      return profile(cluster, cluster.target(), workload);
    }
  }

  /** Profiles the creation of ConfigMaps through the Kubernetes API. */
  public List<Table> profileApiCreates() throws IOException, InterruptedException {
    try (var cluster = KubeCluster.start(peer.program(), MEMBERS, dataParent, time)) {
      return profileCreates(cluster.members(), cluster);
    }
  }

  /** Profiles the store while kube-apiserver creates ConfigMaps in it. */
  public List<Table> profileUpstream(ServerProgram apiserver) throws IOException, InterruptedException {
    try (var store = Cluster.start(peer, MEMBERS, dataParent, time);
        var server = KubeApiserver.start(apiserver, store, time)) {
      return profileCreates(store, server);
    }
  }

  /** Profiles one server during a rollout on hollow nodes. */
  public List<Table> profileRollout(FleetBench fleet) throws IOException, InterruptedException {
    var tables = new ArrayList<Table>();
    fleet.profile((members, rollOut) -> tables.addAll(profile(members, rollOut)));
    return tables;
  }

  private List<Table> profileCreates(Cluster members, ApiServers servers) throws IOException, InterruptedException {
    var loads = ApiLoads.prepare(servers);
    new JitWarmUp(List.of(loads.createsAndDeletes()), time, progress).run(peer.name(), servers.target());
    return profile(members, servers.target(), loads.creates());
  }

  private List<Table> profile(Cluster members, Target target, Workload workload)
      throws IOException, InterruptedException {
    return profile(members, () -> workload.run(target, window).orFail(workload.title()).operations());
  }

  private static List<Table> profile(Cluster members, Work work) throws IOException, InterruptedException {
    var recordings = new ArrayList<FlightRecording>();
    for (var pid : members.pids()) {
      recordings.add(FlightRecording.start(pid));
    }
    var before = members.threads();
    long operations = work.run();
    var after = members.threads();
    var samples = new ArrayList<FlightRecording.Sample>();
    for (var recording : recordings) {
      samples.addAll(recording.stop());
    }
    var spent = CpuBreakdown.between(before, after, samples);
    return List.of(spent.threads(operations), spent.stages());
  }
}
