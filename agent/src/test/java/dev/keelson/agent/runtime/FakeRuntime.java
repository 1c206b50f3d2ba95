package dev.keelson.agent.runtime;

import dev.keelson.agent.runtime.cri.proto.Container;
import dev.keelson.agent.runtime.cri.proto.ContainerState;
import dev.keelson.agent.runtime.cri.proto.ContainerStatus;
import dev.keelson.agent.runtime.cri.proto.ContainerStatusRequest;
import dev.keelson.agent.runtime.cri.proto.ContainerStatusResponse;
import dev.keelson.agent.runtime.cri.proto.CreateContainerRequest;
import dev.keelson.agent.runtime.cri.proto.CreateContainerResponse;
import dev.keelson.agent.runtime.cri.proto.ExecSyncRequest;
import dev.keelson.agent.runtime.cri.proto.ExecSyncResponse;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.agent.runtime.cri.proto.ImageServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.ImageStatusRequest;
import dev.keelson.agent.runtime.cri.proto.ImageStatusResponse;
import dev.keelson.agent.runtime.cri.proto.ListContainersRequest;
import dev.keelson.agent.runtime.cri.proto.ListContainersResponse;
import dev.keelson.agent.runtime.cri.proto.ListImagesRequest;
import dev.keelson.agent.runtime.cri.proto.ListImagesResponse;
import dev.keelson.agent.runtime.cri.proto.ListPodSandboxRequest;
import dev.keelson.agent.runtime.cri.proto.ListPodSandboxResponse;
import dev.keelson.agent.runtime.cri.proto.Mount;
import dev.keelson.agent.runtime.cri.proto.PodSandbox;
import dev.keelson.agent.runtime.cri.proto.PodSandboxNetworkStatus;
import dev.keelson.agent.runtime.cri.proto.PodSandboxState;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatus;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatusRequest;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatusResponse;
import dev.keelson.agent.runtime.cri.proto.RemoveContainerRequest;
import dev.keelson.agent.runtime.cri.proto.RemoveContainerResponse;
import dev.keelson.agent.runtime.cri.proto.RemovePodSandboxRequest;
import dev.keelson.agent.runtime.cri.proto.RemovePodSandboxResponse;
import dev.keelson.agent.runtime.cri.proto.RunPodSandboxRequest;
import dev.keelson.agent.runtime.cri.proto.RunPodSandboxResponse;
import dev.keelson.agent.runtime.cri.proto.RuntimeServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.StartContainerRequest;
import dev.keelson.agent.runtime.cri.proto.StartContainerResponse;
import dev.keelson.agent.runtime.cri.proto.StatusRequest;
import dev.keelson.agent.runtime.cri.proto.StatusResponse;
import dev.keelson.agent.runtime.cri.proto.StopContainerRequest;
import dev.keelson.agent.runtime.cri.proto.StopContainerResponse;
import dev.keelson.agent.runtime.cri.proto.StopPodSandboxRequest;
import dev.keelson.agent.runtime.cri.proto.StopPodSandboxResponse;
import dev.keelson.agent.runtime.cri.proto.VersionRequest;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A container runtime in memory, behind a real socket: calls fail and containers end by chance, as often as it is told.
 */
final class FakeRuntime implements AutoCloseable {
  private final Map<String, PodSandbox> sandboxes = new TreeMap<>();
  private final Map<String, Container> containers = new TreeMap<>();
  private final Map<String, List<Mount>> mounts = new TreeMap<>();
  private final Map<String, String> addresses = new HashMap<>();
  private final List<Long> graces = new ArrayList<>();
  private final Random random;
  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Server server;
  private final List<String> commands = new ArrayList<>();
  private double failureRate;
  private int made;
  private int listed;
  private boolean startIsUnanswered;
  private StatusResponse status = StatusResponse.getDefaultInstance();
  private boolean pluginFails;
  private boolean stopFails;
  private CompletableFuture<Runnable> heldStatus = CompletableFuture.completedFuture(() -> { });

  FakeRuntime(Path socket, long seed, double failureRate) throws IOException {
    this.random = new Random(seed);
    this.failureRate = failureRate;
    this.server = serve(socket, new Containers(), new Images());
  }

  /** With another service for containers. */
  FakeRuntime(Path socket, BindableService containers) throws IOException {
    this.random = new Random(0);
    this.server = serve(socket, containers, new Images());
  }

  /** With other services for containers and images. */
  FakeRuntime(Path socket, BindableService containers, BindableService images) throws IOException {
    this.random = new Random(0);
    this.server = serve(socket, containers, images);
  }

  private Server serve(Path socket, BindableService containers, BindableService images) throws IOException {
    return NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelFactory(NioServerDomainSocketChannel::new).withChildOption(ChannelOption.SO_KEEPALIVE, null)
        .bossEventLoopGroup(loop).workerEventLoopGroup(loop)
        .addService(containers).addService(images).build().start();
  }

  /** From now on, of all calls. */
  synchronized void failing(double share) {
    failureRate = share;
  }

  synchronized void report(StatusResponse response) {
    status = response;
  }

  /** As in containerd 1.x with a broken CNI plugin: a failed sandbox stays, and can be neither stopped nor removed. */
  synchronized void breakPlugin(boolean broken) {
    pluginFails = broken;
  }

  /** From now on, requests to stop a container fail, or succeed again. */
  synchronized void breakStop(boolean broken) {
    stopFails = broken;
  }

  private void runPlugin() {
    if (pluginFails) {
      throw Status.UNKNOWN.withDescription("failed to find plugin \"bridge\"").asRuntimeException();
    }
  }

  /** The next container starts, and who asked for it does not hear of it. */
  synchronized void loseAnswerToStart() {
    startIsUnanswered = true;
  }

  /** The next status of a sandbox is read at once, and sent when the result is run. */
  synchronized CompletableFuture<Runnable> holdSandboxStatus() {
    heldStatus = new CompletableFuture<>();
    return heldStatus;
  }

  private synchronized PodSandboxStatusResponse sandboxStatus(String id) {
    return PodSandboxStatusResponse.newBuilder().setStatus(PodSandboxStatus.newBuilder()
        .setState(found(sandboxes, id).getState())
        .setNetwork(PodSandboxNetworkStatus.newBuilder().setIp(addresses.getOrDefault(id, "")))).build();
  }

  /** What runs, as POD/CONTAINER/ID. */
  synchronized List<String> running() {
    return containers.values().stream().filter(each -> each.getState() == ContainerState.CONTAINER_RUNNING)
        .map(each -> found(sandboxes, each.getPodSandboxId()).getMetadata().getName() + "/"
            + each.getMetadata().getName() + "/" + each.getId()).sorted().toList();
  }

  /** What runs, once nothing else does. */
  synchronized List<String> awaitOnly(String prefix, Duration max) throws InterruptedException {
    long end = System.nanoTime() + max.toNanos();
    while (!running().stream().allMatch(each -> each.startsWith(prefix)) && System.nanoTime() < end) {
      wait(max.toMillis());
    }
    return running();
  }

  /** Returns when nothing is left, or says what is. */
  synchronized String awaitEmpty(Duration max) throws InterruptedException {
    long end = System.nanoTime() + max.toNanos();
    while (!(sandboxes.isEmpty() && containers.isEmpty()) && System.nanoTime() < end) {
      wait(max.toMillis());
    }
    return String.join(" ", sandboxes.keySet()) + String.join(" ", containers.keySet());
  }

  /** How many seconds each container had that was told to end. */
  synchronized List<Long> graces() {
    return List.copyOf(graces);
  }

  private synchronized void addCommand(String command) {
    commands.add(command);
    notifyAll();
  }

  /** The commands that were run in containers and the requests for the image "unanswered", once there are so many. */
  synchronized List<String> awaitCommands(int count, Duration max) throws InterruptedException {
    long end = System.nanoTime() + max.toNanos();
    while (commands.size() < count && System.nanoTime() < end) {
      wait(max.toMillis());
    }
    return List.copyOf(commands);
  }

  /** Sandboxes and containers, also those that do not run. */
  synchronized int size() {
    return sandboxes.size() + containers.size();
  }

  /** How each sandbox wants its containers to be run. */
  synchronized List<String> handlers() {
    return sandboxes.values().stream().map(PodSandbox::getRuntimeHandler).toList();
  }

  /** As when somebody kills the process of one container or another. */
  synchronized void endOne() {
    containers.values().stream().filter(each -> each.getState() == ContainerState.CONTAINER_RUNNING).findFirst()
        .ifPresent(each -> exit(each.getId()));
  }

  /** As when the runtime was started again and cannot reach one container or another. */
  synchronized void loseSightOfOne() {
    containers.values().stream().filter(each -> each.getState() == ContainerState.CONTAINER_RUNNING).findFirst()
        .ifPresent(each -> containers.put(
            each.getId(), each.toBuilder().setState(ContainerState.CONTAINER_UNKNOWN).build()));
  }

  /** Simulates a power cut before the runtime has recorded that the containers were started. */
  synchronized void forgetStarts() {
    containers.replaceAll((_, each) -> each.toBuilder().setState(ContainerState.CONTAINER_CREATED).build());
    killPauseContainers();
  }

  /** The other containers keep running. */
  synchronized void killPauseContainers() {
    sandboxes.replaceAll((_, each) -> each.toBuilder().setState(PodSandboxState.SANDBOX_NOTREADY).build());
  }

  /** As when the machine has been started anew. */
  synchronized void loseSandboxes() {
    killPauseContainers();
    containers.keySet().forEach(this::exit);
  }

  /** As the containers of an agent that recorded nothing with them. */
  synchronized void dropAnnotations() {
    containers.replaceAll((_, each) -> each.toBuilder().clearAnnotations().build());
  }

  /** Leaves a container that was never started in the state CREATED, as containerd does. */
  private void exit(String id) {
    containers.computeIfPresent(id, (_, each) -> each.getState() == ContainerState.CONTAINER_CREATED ? each
        : each.toBuilder().setState(ContainerState.CONTAINER_EXITED).build());
  }

  private synchronized <T> void answer(StreamObserver<T> caller, Supplier<T> work) {
    if (random.nextDouble() < failureRate) {
      var status = random.nextBoolean() ? Status.UNAVAILABLE : Status.UNKNOWN;
      caller.onError(status.withDescription("by chance").asRuntimeException());
      return;
    }
    T answer;
    try {
      answer = work.get();
      notifyAll();
    } catch (IllegalArgumentException absent) {
      caller.onError(Status.NOT_FOUND.withDescription(absent.getMessage()).asRuntimeException());
      return;
    } catch (StatusRuntimeException lost) {
      caller.onError(lost);
      return;
    }
    caller.onNext(answer);
    caller.onCompleted();
  }

  private <T> List<T> listed(Stream<T> items) {
    var all = items.toList();
    listed += all.size();
    return all;
  }

  /** How many sandboxes and containers all lists have had. */
  synchronized int listed() {
    return listed;
  }

  private static <T> T found(Map<String, T> all, String id) {
    var one = all.get(id);
    if (one == null) {
      throw new IllegalArgumentException("no " + id);
    }
    return one;
  }

  @Override
  public void close() {
    server.shutdownNow();
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  private final class Containers extends RuntimeServiceGrpc.RuntimeServiceImplBase {
    @Override
    public void version(VersionRequest request, StreamObserver<VersionResponse> caller) {
      answer(caller, () -> VersionResponse.newBuilder().setRuntimeName("fake").build());
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> caller) {
      answer(caller, () -> request.getVerbose() ? status : status.toBuilder().clearInfo().build());
    }

    @Override
    public void runPodSandbox(RunPodSandboxRequest request, StreamObserver<RunPodSandboxResponse> caller) {
      answer(caller, () -> {
        var id = "s" + ++made;
        sandboxes.put(id, PodSandbox.newBuilder().setId(id).setMetadata(request.getConfig().getMetadata())
            .setCreatedAt(made).setState(pluginFails ? PodSandboxState.SANDBOX_NOTREADY : PodSandboxState.SANDBOX_READY)
            .putAllLabels(request.getConfig().getLabelsMap()).setRuntimeHandler(request.getRuntimeHandler()).build());
        runPlugin();
        addresses.put(id, "10.0.0." + (1 + made));
        return RunPodSandboxResponse.newBuilder().setPodSandboxId(id).build();
      });
    }

    @Override
    public void podSandboxStatus(PodSandboxStatusRequest request, StreamObserver<PodSandboxStatusResponse> caller) {
      synchronized (FakeRuntime.this) {
        if (heldStatus.isDone()) {
          answer(caller, () -> sandboxStatus(request.getPodSandboxId()));
        } else {
          var early = sandboxStatus(request.getPodSandboxId());
          heldStatus.complete(() -> answer(caller, () -> early));
        }
      }
    }

    @Override
    public void listPodSandbox(ListPodSandboxRequest request, StreamObserver<ListPodSandboxResponse> caller) {
      var filter = request.getFilter();
      answer(caller, () -> ListPodSandboxResponse.newBuilder().addAllItems(listed(sandboxes.values().stream()
          .filter(each -> !filter.hasState() || each.getState() == filter.getState().getState())
          .filter(each -> each.getLabelsMap().entrySet().containsAll(filter.getLabelSelectorMap().entrySet()))))
          .build());
    }

    @Override
    public void stopPodSandbox(StopPodSandboxRequest request, StreamObserver<StopPodSandboxResponse> caller) {
      answer(caller, () -> {
        runPlugin();
        var id = request.getPodSandboxId();
        addresses.remove(id);
        sandboxes.computeIfPresent(
            id, (_, each) -> each.toBuilder().setState(PodSandboxState.SANDBOX_NOTREADY).build());
        containers.values().stream().filter(each -> each.getPodSandboxId().equals(id)).map(Container::getId).toList()
            .forEach(FakeRuntime.this::exit);
        return StopPodSandboxResponse.getDefaultInstance();
      });
    }

    @Override
    public void removePodSandbox(RemovePodSandboxRequest request, StreamObserver<RemovePodSandboxResponse> caller) {
      answer(caller, () -> {
        runPlugin();
        sandboxes.remove(request.getPodSandboxId());
        containers.values().removeIf(each -> each.getPodSandboxId().equals(request.getPodSandboxId()));
        return RemovePodSandboxResponse.getDefaultInstance();
      });
    }

    @Override
    public void createContainer(CreateContainerRequest request, StreamObserver<CreateContainerResponse> caller) {
      answer(caller, () -> {
        if (found(sandboxes, request.getPodSandboxId()).getState() != PodSandboxState.SANDBOX_READY) {
          throw Status.UNKNOWN.withDescription("sandbox container is not running").asRuntimeException();
        }
        if (request.getConfig().getLinux().getSecurityContext().getPrivileged()
            && !request.getSandboxConfig().getLinux().getSecurityContext().getPrivileged()) {
          throw Status.UNKNOWN.withDescription("no privileged container allowed in sandbox").asRuntimeException();
        }
        var id = "c" + ++made;
        mounts.put(id, request.getConfig().getMountsList());
        containers.put(id, Container.newBuilder().setId(id).setPodSandboxId(request.getPodSandboxId())
            .putAllAnnotations(request.getConfig().getAnnotationsMap())
            .setMetadata(request.getConfig().getMetadata()).setState(ContainerState.CONTAINER_CREATED).build());
        return CreateContainerResponse.newBuilder().setContainerId(id).build();
      });
    }

    @Override
    public void startContainer(StartContainerRequest request, StreamObserver<StartContainerResponse> caller) {
      answer(caller, () -> {
        var id = request.getContainerId();
        if (found(containers, id).getMetadata().getName().equals("unstartable")) {
          throw Status.UNKNOWN.withDescription("executable file not found").asRuntimeException();
        }
        containers.put(
            id, found(containers, id).toBuilder().setState(ContainerState.CONTAINER_RUNNING).build());
        if (startIsUnanswered) {
          startIsUnanswered = false;
          throw Status.UNAVAILABLE.withDescription("the connection is lost").asRuntimeException();
        }
        return StartContainerResponse.getDefaultInstance();
      });
    }

    /** Knows two programs: {@code true} succeeds, and {@code hang} never answers. */
    @Override
    public void execSync(ExecSyncRequest request, StreamObserver<ExecSyncResponse> caller) {
      addCommand(String.join(" ", request.getCmdList()));
      switch (request.getCmd(0)) {
        case "true" -> answer(caller, ExecSyncResponse::getDefaultInstance);
        case "hang" -> { }
        default -> caller.onError(Status.UNKNOWN.withDescription("no such program").asRuntimeException());
      }
    }

    @Override
    public void stopContainer(StopContainerRequest request, StreamObserver<StopContainerResponse> caller) {
      answer(caller, () -> {
        if (stopFails) {
          throw Status.UNKNOWN.withDescription("failed to kill").asRuntimeException();
        }
        exit(found(containers, request.getContainerId()).getId());
        graces.add(request.getTimeout());
        return StopContainerResponse.getDefaultInstance();
      });
    }

    @Override
    public void removeContainer(RemoveContainerRequest request, StreamObserver<RemoveContainerResponse> caller) {
      answer(caller, () -> {
        containers.remove(request.getContainerId());
        return RemoveContainerResponse.getDefaultInstance();
      });
    }

    @Override
    public void containerStatus(ContainerStatusRequest request, StreamObserver<ContainerStatusResponse> caller) {
      answer(caller, () -> {
        var container = found(containers, request.getContainerId());
        return ContainerStatusResponse.newBuilder().setStatus(ContainerStatus.newBuilder().setId(container.getId())
            .addAllMounts(found(mounts, container.getId()))
            .setMetadata(container.getMetadata()).setState(container.getState()).setExitCode(1)).build();
      });
    }

    @Override
    public void listContainers(ListContainersRequest request, StreamObserver<ListContainersResponse> caller) {
      var filter = request.getFilter();
      answer(caller, () -> ListContainersResponse.newBuilder().addAllContainers(listed(containers.values().stream()
          .filter(each -> !filter.hasState() || each.getState() == filter.getState().getState()))).build());
    }
  }

  private final class Images extends ImageServiceGrpc.ImageServiceImplBase {
    @Override
    public void listImages(ListImagesRequest request, StreamObserver<ListImagesResponse> caller) {
      answer(caller, ListImagesResponse::getDefaultInstance);
    }

    @Override
    public void imageStatus(ImageStatusRequest request, StreamObserver<ImageStatusResponse> caller) {
      if (request.getImage().getImage().contains("unanswered")) {
        addCommand("inspect");
        return;
      }
      answer(caller, () -> ImageStatusResponse.newBuilder()
          .setImage(Image.newBuilder().setId("sha256:1").addRepoTags(request.getImage().getImage())).build());
    }
  }
}
