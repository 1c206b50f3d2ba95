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

/** Requests about pod sandboxes: the namespaces and network of a pod. */
public final class Sandboxes {
  /** Network plugins run meanwhile, and the image of its own process may have to be fetched. */
  private static final Duration MAKING = Duration.ofMinutes(4);

  private final Cri cri;
  private final Consumer<String> removals;

  Sandboxes(Cri cri, Consumer<String> removals) {
    this.cri = cri;
    this.removals = removals;
  }

  /**
   * Returns its id.
   *
   * @param handler one of the ways to run containers that the runtime is configured for; empty for the usual one
   */
  public String run(PodSandboxConfig config, String handler) throws CriFailure {
    var request = RunPodSandboxRequest.newBuilder().setConfig(config).setRuntimeHandler(handler).build();
    return cri.callAfterOthers(RuntimeServiceGrpc.getRunPodSandboxMethod(), request, MAKING).getPodSandboxId();
  }

  public PodSandboxStatus status(String id) throws CriFailure {
    return inspect(id, false).getStatus();
  }

  /** With {@code verbose}, includes the runtime's own details, such as the process ID and the result of CNI */
  public PodSandboxStatusResponse inspect(String id, boolean verbose) throws CriFailure {
    var request = PodSandboxStatusRequest.newBuilder().setPodSandboxId(id).setVerbose(verbose).build();
    return cri.call(RuntimeServiceGrpc.getPodSandboxStatusMethod(), request);
  }

  /** Kills what still runs in it, and gives its network back. May be called again. */
  public void stop(String id) throws CriFailure {
    var request = StopPodSandboxRequest.newBuilder().setPodSandboxId(id).build();
    cri.callThrottled(RuntimeServiceGrpc.getStopPodSandboxMethod(), request, MAKING);
  }

  /** Removes it with all of its containers, also if they run. May be called again. */
  public void remove(String id) throws CriFailure {
    var request = RemovePodSandboxRequest.newBuilder().setPodSandboxId(id).build();
    cri.callThrottled(RuntimeServiceGrpc.getRemovePodSandboxMethod(), request, MAKING);
    removals.accept(id);
  }

  /** Succeeds also if the sandbox no longer exists. */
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

  /** Only those in this state. */
  public List<PodSandbox> list(PodSandboxState state) throws CriFailure {
    return list(PodSandboxFilter.newBuilder().setState(PodSandboxStateValue.newBuilder().setState(state)));
  }

  /** Only those with this label. */
  public List<PodSandbox> list(String label, String value) throws CriFailure {
    return list(PodSandboxFilter.newBuilder().putLabelSelector(label, value));
  }

  private List<PodSandbox> list(PodSandboxFilter.Builder filter) throws CriFailure {
    var request = ListPodSandboxRequest.newBuilder().setFilter(filter).build();
    return cri.call(RuntimeServiceGrpc.getListPodSandboxMethod(), request).getItemsList();
  }

  /** Where the runtime speaks to the pod's ports. */
  public URI portForward(String id, List<Integer> ports) throws CriFailure {
    var request = PortForwardRequest.newBuilder().setPodSandboxId(id).addAllPort(ports).build();
    return URI.create(cri.call(RuntimeServiceGrpc.getPortForwardMethod(), request).getUrl());
  }
}
