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

/** The CRI calls for containers. Thread-safe; calls block. */
public final class Containers {
  /** Added to a grace period or a command's timeout, to get the deadline of the call. */
  private static final Duration SLACK = Duration.ofMinutes(1);

  /** The deadline for a command without a timeout. */
  private static final Duration NO_TIMEOUT = Duration.ofDays(365);

  private final Cri cri;

  Containers(Cri cri) {
    this.cri = cri;
  }

  /** Creates a container without starting it, and returns its id. */
  public String create(String sandboxId, ContainerConfig config, PodSandboxConfig sandbox) throws CriFailure {
    var request = CreateContainerRequest.newBuilder()
        .setPodSandboxId(sandboxId).setConfig(config).setSandboxConfig(sandbox).build();
    return cri.callThrottled(RuntimeServiceGrpc.getCreateContainerMethod(), request, Cri.DEFAULT_TIMEOUT)
        .getContainerId();
  }

  public void start(String id) throws CriFailure {
    var request = StartContainerRequest.newBuilder().setContainerId(id).build();
    cri.callThrottled(RuntimeServiceGrpc.getStartContainerMethod(), request, Cri.DEFAULT_TIMEOUT);
  }

  /** Changes the limits of a running container. Idempotent. */
  public void update(String id, LinuxContainerResources resources) throws CriFailure {
    var request = UpdateContainerResourcesRequest.newBuilder().setContainerId(id).setLinux(resources).build();
    cri.callThrottled(RuntimeServiceGrpc.getUpdateContainerResourcesMethod(), request, Cri.DEFAULT_TIMEOUT);
  }

  /** Stops a container, kills it after {@code grace}, and returns when it has exited. Idempotent. */
  public void stop(String id, Duration grace) throws CriFailure {
    var request = StopContainerRequest.newBuilder().setContainerId(id).setTimeout(grace.toSeconds()).build();
    cri.call(RuntimeServiceGrpc.getStopContainerMethod(), request, grace.plus(SLACK));
  }

  /** Idempotent. */
  public void remove(String id) throws CriFailure {
    cri.call(
        RuntimeServiceGrpc.getRemoveContainerMethod(), RemoveContainerRequest.newBuilder().setContainerId(id).build());
  }

  public ContainerStatus status(String id) throws CriFailure {
    return inspect(id, false).getStatus();
  }

  /** Returns the status; {@code verbose} adds the runtime's own details, such as the PID and the OCI spec. */
  public ContainerStatusResponse inspect(String id, boolean verbose) throws CriFailure {
    var request = ContainerStatusRequest.newBuilder().setContainerId(id).setVerbose(verbose).build();
    return cri.call(RuntimeServiceGrpc.getContainerStatusMethod(), request);
  }

  /** Lists all containers, including exited ones. */
  public List<Container> list() throws CriFailure {
    return cri.call(RuntimeServiceGrpc.getListContainersMethod(), ListContainersRequest.getDefaultInstance())
        .getContainersList();
  }

  public List<Container> list(ContainerState state) throws CriFailure {
    var filter = ContainerFilter.newBuilder().setState(ContainerStateValue.newBuilder().setState(state));
    var request = ListContainersRequest.newBuilder().setFilter(filter).build();
    return cri.call(RuntimeServiceGrpc.getListContainersMethod(), request).getContainersList();
  }

  public List<ContainerStats> stats() throws CriFailure {
    return cri.call(RuntimeServiceGrpc.getListContainerStatsMethod(), ListContainerStatsRequest.getDefaultInstance())
        .getStatsList();
  }

  /** Runs a command and waits for it. Fails with DEADLINE_EXCEEDED after {@code limit}; zero is unlimited. */
  public ExecSyncResponse run(String id, List<String> command, Duration limit) throws CriFailure {
    var request = ExecSyncRequest.newBuilder().setContainerId(id).addAllCmd(command)
        .setTimeout(limit.isZero() ? 0 : Math.max(1, limit.toSeconds())).build();
    return cri.call(RuntimeServiceGrpc.getExecSyncMethod(), request, limit.isZero() ? NO_TIMEOUT : limit.plus(SLACK));
  }

  /** Returns the URL of the runtime's streaming server for an exec. The command starts when a client connects. */
  public URI exec(ExecRequest request) throws CriFailure {
    return URI.create(cri.call(RuntimeServiceGrpc.getExecMethod(), request).getUrl());
  }

  /** Returns the URL of the runtime's streaming server for attaching to the container's main process. */
  public URI attach(AttachRequest request) throws CriFailure {
    return URI.create(cri.call(RuntimeServiceGrpc.getAttachMethod(), request).getUrl());
  }

  /** Makes the runtime open a new log file, after the old one was renamed. */
  public void reopenLog(String id) throws CriFailure {
    var request = ReopenContainerLogRequest.newBuilder().setContainerId(id).build();
    cri.call(RuntimeServiceGrpc.getReopenContainerLogMethod(), request);
  }
}
