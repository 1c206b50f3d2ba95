package dev.keelson.agent.runtime.cri;

import dev.keelson.agent.runtime.cri.proto.AttachRequest;
import dev.keelson.agent.runtime.cri.proto.Container;
import dev.keelson.agent.runtime.cri.proto.ContainerConfig;
import dev.keelson.agent.runtime.cri.proto.ContainerFilter;
import dev.keelson.agent.runtime.cri.proto.ContainerState;
import dev.keelson.agent.runtime.cri.proto.ContainerStateValue;
import dev.keelson.agent.runtime.cri.proto.ContainerStats;
import dev.keelson.agent.runtime.cri.proto.ContainerStatus;
import dev.keelson.agent.runtime.cri.proto.ContainerStatusRequest;
import dev.keelson.agent.runtime.cri.proto.ContainerStatusResponse;
import dev.keelson.agent.runtime.cri.proto.CreateContainerRequest;
import dev.keelson.agent.runtime.cri.proto.ExecRequest;
import dev.keelson.agent.runtime.cri.proto.ExecSyncRequest;
import dev.keelson.agent.runtime.cri.proto.ExecSyncResponse;
import dev.keelson.agent.runtime.cri.proto.LinuxContainerResources;
import dev.keelson.agent.runtime.cri.proto.ListContainerStatsRequest;
import dev.keelson.agent.runtime.cri.proto.ListContainersRequest;
import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import dev.keelson.agent.runtime.cri.proto.RemoveContainerRequest;
import dev.keelson.agent.runtime.cri.proto.ReopenContainerLogRequest;
import dev.keelson.agent.runtime.cri.proto.RuntimeServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.StartContainerRequest;
import dev.keelson.agent.runtime.cri.proto.StopContainerRequest;
import dev.keelson.agent.runtime.cri.proto.UpdateContainerResourcesRequest;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Requests about containers. */
public final class Containers {
  /** Beyond the time that a container or a command has itself. */
  private static final Duration SLACK = Duration.ofMinutes(1);

  /** Of a command that may take as long as it likes. */
  private static final Duration ENDLESS = Duration.ofDays(365);

  private final Cri cri;

  Containers(Cri cri) {
    this.cri = cri;
  }

  /** Returns its id; it does not run yet. */
  public String create(String sandboxId, ContainerConfig config, PodSandboxConfig sandbox) throws CriFailure {
    var request = CreateContainerRequest.newBuilder()
        .setPodSandboxId(sandboxId).setConfig(config).setSandboxConfig(sandbox).build();
    return cri.callThrottled(RuntimeServiceGrpc.getCreateContainerMethod(), request, Cri.USUAL).getContainerId();
  }

  public void start(String id) throws CriFailure {
    var request = StartContainerRequest.newBuilder().setContainerId(id).build();
    cri.callThrottled(RuntimeServiceGrpc.getStartContainerMethod(), request, Cri.USUAL);
  }

  /** Changes its limits while it runs. May be called again. */
  public void update(String id, LinuxContainerResources resources) throws CriFailure {
    var request = UpdateContainerResourcesRequest.newBuilder().setContainerId(id).setLinux(resources).build();
    cri.callThrottled(RuntimeServiceGrpc.getUpdateContainerResourcesMethod(), request, Cri.USUAL);
  }

  /** Asks it to stop, kills it after {@code grace}, and returns when it has ended. May be called again. */
  public void stop(String id, Duration grace) throws CriFailure {
    var request = StopContainerRequest.newBuilder().setContainerId(id).setTimeout(grace.toSeconds()).build();
    cri.call(RuntimeServiceGrpc.getStopContainerMethod(), request, grace.plus(SLACK));
  }

  /** May be called again. */
  public void remove(String id) throws CriFailure {
    cri.call(
        RuntimeServiceGrpc.getRemoveContainerMethod(), RemoveContainerRequest.newBuilder().setContainerId(id).build());
  }

  public ContainerStatus status(String id) throws CriFailure {
    return inspect(id, false).getStatus();
  }

  /** With {@code verbose}, includes the runtime's own details, such as the process ID and the OCI specification */
  public ContainerStatusResponse inspect(String id, boolean verbose) throws CriFailure {
    var request = ContainerStatusRequest.newBuilder().setContainerId(id).setVerbose(verbose).build();
    return cri.call(RuntimeServiceGrpc.getContainerStatusMethod(), request);
  }

  /** All that there are, also those that have ended. */
  public List<Container> list() throws CriFailure {
    return cri.call(RuntimeServiceGrpc.getListContainersMethod(), ListContainersRequest.getDefaultInstance())
        .getContainersList();
  }

  /** Only those in this state. */
  public List<Container> list(ContainerState state) throws CriFailure {
    var filter = ContainerFilter.newBuilder().setState(ContainerStateValue.newBuilder().setState(state));
    var request = ListContainersRequest.newBuilder().setFilter(filter).build();
    return cri.call(RuntimeServiceGrpc.getListContainersMethod(), request).getContainersList();
  }

  /** What each uses that runs, or has not been removed. */
  public List<ContainerStats> stats() throws CriFailure {
    return cri.call(RuntimeServiceGrpc.getListContainerStatsMethod(), ListContainerStatsRequest.getDefaultInstance())
        .getStatsList();
  }

  /**
   * Runs a command in a container and waits for its end. Fails with DEADLINE_EXCEEDED after {@code limit}; zero is
   * unlimited.
   */
  public ExecSyncResponse run(String id, List<String> command, Duration limit) throws CriFailure {
    var request = ExecSyncRequest.newBuilder().setContainerId(id).addAllCmd(command)
        .setTimeout(limit.isZero() ? 0 : Math.max(1, limit.toSeconds())).build();
    return cri.call(RuntimeServiceGrpc.getExecSyncMethod(), request, limit.isZero() ? ENDLESS : limit.plus(SLACK));
  }

  /** Where the runtime lets speak to a command, once it is called there. */
  public URI exec(ExecRequest request) throws CriFailure {
    return URI.create(cri.call(RuntimeServiceGrpc.getExecMethod(), request).getUrl());
  }

  /** Where the runtime lets speak to the container's own process. */
  public URI attach(AttachRequest request) throws CriFailure {
    return URI.create(cri.call(RuntimeServiceGrpc.getAttachMethod(), request).getUrl());
  }

  /** Its log file was renamed: makes the runtime write to a new file. */
  public void reopenLog(String id) throws CriFailure {
    var request = ReopenContainerLogRequest.newBuilder().setContainerId(id).build();
    cri.call(RuntimeServiceGrpc.getReopenContainerLogMethod(), request);
  }
}
