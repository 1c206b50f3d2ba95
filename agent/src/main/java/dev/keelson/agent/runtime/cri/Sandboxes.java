package dev.keelson.agent.runtime.cri;

import dev.keelson.agent.runtime.cri.proto.ListPodSandboxRequest;
import dev.keelson.agent.runtime.cri.proto.PodSandbox;
import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import dev.keelson.agent.runtime.cri.proto.PodSandboxFilter;
import dev.keelson.agent.runtime.cri.proto.PodSandboxState;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStateValue;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatus;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatusRequest;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatusResponse;
import dev.keelson.agent.runtime.cri.proto.PortForwardRequest;
import dev.keelson.agent.runtime.cri.proto.RemovePodSandboxRequest;
import dev.keelson.agent.runtime.cri.proto.RunPodSandboxRequest;
import dev.keelson.agent.runtime.cri.proto.RuntimeServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.StopPodSandboxRequest;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The CRI calls for pod sandboxes, which hold a pod's namespaces and network. Thread-safe; calls block. */
public final class Sandboxes {
  /** Long enough for the CNI plugins and for a pull of the pause image. */
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final Cri cri;
  private final Consumer<String> removals;

  Sandboxes(Cri cri, Consumer<String> removals) {
    this.cri = cri;
    this.removals = removals;
  }

  /** Creates and starts a sandbox, and returns its id. An empty {@code handler} selects the default runtime. */
  public String run(PodSandboxConfig config, String handler) throws CriFailure {
    var request = RunPodSandboxRequest.newBuilder().setConfig(config).setRuntimeHandler(handler).build();
    return cri.callLowPriority(RuntimeServiceGrpc.getRunPodSandboxMethod(), request, TIMEOUT).getPodSandboxId();
  }

  public PodSandboxStatus status(String id) throws CriFailure {
    return inspect(id, false).getStatus();
  }

  /** Returns the status; {@code verbose} adds the runtime's own details, such as the PID and the result of CNI. */
  public PodSandboxStatusResponse inspect(String id, boolean verbose) throws CriFailure {
    var request = PodSandboxStatusRequest.newBuilder().setPodSandboxId(id).setVerbose(verbose).build();
    return cri.call(RuntimeServiceGrpc.getPodSandboxStatusMethod(), request);
  }

  /** Kills the sandbox's containers, and releases its network. Idempotent. */
  public void stop(String id) throws CriFailure {
    var request = StopPodSandboxRequest.newBuilder().setPodSandboxId(id).build();
    cri.callThrottled(RuntimeServiceGrpc.getStopPodSandboxMethod(), request, TIMEOUT);
  }

  /** Removes the sandbox with all its containers, even running ones. Idempotent. */
  public void remove(String id) throws CriFailure {
    var request = RemovePodSandboxRequest.newBuilder().setPodSandboxId(id).build();
    cri.callThrottled(RuntimeServiceGrpc.getRemovePodSandboxMethod(), request, TIMEOUT);
    removals.accept(id);
  }

  /** Succeeds even if the sandbox no longer exists. */
  public void stopAndRemove(String id) throws CriFailure {
    try {
      stop(id);
      remove(id);
    } catch (CriFailure failed) {
      if (!failed.isNotFound()) {
        throw failed;
      }
    }
  }

  public List<PodSandbox> list() throws CriFailure {
    return cri.call(RuntimeServiceGrpc.getListPodSandboxMethod(), ListPodSandboxRequest.getDefaultInstance())
        .getItemsList();
  }

  public List<PodSandbox> list(PodSandboxState state) throws CriFailure {
    return list(PodSandboxFilter.newBuilder().setState(PodSandboxStateValue.newBuilder().setState(state)));
  }

  public List<PodSandbox> list(String label, String value) throws CriFailure {
    return list(PodSandboxFilter.newBuilder().putLabelSelector(label, value));
  }

  private List<PodSandbox> list(PodSandboxFilter.Builder filter) throws CriFailure {
    var request = ListPodSandboxRequest.newBuilder().setFilter(filter).build();
    return cri.call(RuntimeServiceGrpc.getListPodSandboxMethod(), request).getItemsList();
  }

  /** Returns the URL of the runtime's streaming server for forwarding these ports. */
  public URI portForward(String id, List<Integer> ports) throws CriFailure {
    var request = PortForwardRequest.newBuilder().setPodSandboxId(id).addAllPort(ports).build();
    return URI.create(cri.call(RuntimeServiceGrpc.getPortForwardMethod(), request).getUrl());
  }
}
