package dev.keelson.agent.runtime;

import dev.keelson.agent.runtime.config.Labels;
import dev.keelson.agent.runtime.cri.proto.Container;
import dev.keelson.agent.runtime.cri.proto.ContainerMetadata;
import dev.keelson.agent.runtime.cri.proto.ContainerState;
import dev.keelson.agent.runtime.cri.proto.ContainerStatus;
import dev.keelson.agent.runtime.cri.proto.ContainerStatusRequest;
import dev.keelson.agent.runtime.cri.proto.ContainerStatusResponse;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.agent.runtime.cri.proto.ImageServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.ImageSpec;
import dev.keelson.agent.runtime.cri.proto.ImageStatusRequest;
import dev.keelson.agent.runtime.cri.proto.ImageStatusResponse;
import dev.keelson.agent.runtime.cri.proto.ListContainersRequest;
import dev.keelson.agent.runtime.cri.proto.ListContainersResponse;
import dev.keelson.agent.runtime.cri.proto.ListImagesRequest;
import dev.keelson.agent.runtime.cri.proto.ListImagesResponse;
import dev.keelson.agent.runtime.cri.proto.ListPodSandboxRequest;
import dev.keelson.agent.runtime.cri.proto.ListPodSandboxResponse;
import dev.keelson.agent.runtime.cri.proto.PodSandbox;
import dev.keelson.agent.runtime.cri.proto.PodSandboxMetadata;
import dev.keelson.agent.runtime.cri.proto.PodSandboxNetworkStatus;
import dev.keelson.agent.runtime.cri.proto.PodSandboxState;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatus;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatusRequest;
import dev.keelson.agent.runtime.cri.proto.PodSandboxStatusResponse;
import dev.keelson.agent.runtime.cri.proto.RuntimeServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.VersionRequest;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Services for a {@link FakeRuntime} with the pods a and b, their containers c and d, and the images 1 and 2. */
final class FixedContents {
  static final Instant NOW = Instant.parse("2026-01-02T12:00:00Z");

  private static final Image NGINX = Image.newBuilder().setId("sha256:" + "1".repeat(64)).setSize(72_099_410)
      .addRepoTags("docker.io/library/nginx:1.27").addRepoTags("docker.io/library/nginx:latest").build();
  private static final Image UNTAGGED = Image.newBuilder().setId("sha256:" + "2".repeat(64)).setSize(320_368)
      .addRepoDigests("registry.test:5000/etcd@sha256:" + "3".repeat(64)).build();
  private static final PodSandbox WEB = PodSandbox.newBuilder().setId("a".repeat(64)).setCreatedAt(minutesAgo(5))
      .setMetadata(PodSandboxMetadata.newBuilder().setName("web-66699476fc-27dkx").setNamespace("default"))
      .putLabels("run", "web").build();
  private static final PodSandbox ETCD = PodSandbox.newBuilder().setId("b".repeat(64)).setCreatedAt(minutesAgo(180))
      .setMetadata(
          PodSandboxMetadata.newBuilder().setName("etcd").setNamespace("kube-system").setUid("uid-b").setAttempt(2))
      .setState(PodSandboxState.SANDBOX_NOTREADY).setRuntimeHandler("runsc").putLabels("tier", "control-plane").build();

  private final Path logs;
  private volatile Runnable beforeStatus = () -> { };
  private volatile List<Container> containers = List.of(
      container("c", WEB, NGINX).setMetadata(ContainerMetadata.newBuilder().setName("nginx").setAttempt(1))
          .setState(ContainerState.CONTAINER_RUNNING).setCreatedAt(minutesAgo(4)).build(),
      container("d", ETCD, UNTAGGED).setMetadata(ContainerMetadata.newBuilder().setName("etcd"))
          .setState(ContainerState.CONTAINER_EXITED).setCreatedAt(minutesAgo(1)).build());

  /** @param logs the directory with ATTEMPT.log */
  FixedContents(Path logs) {
    this.logs = logs;
  }

  private static long minutesAgo(int minutes) {
    return TimeUnit.SECONDS.toNanos(NOW.getEpochSecond() - 60L * minutes);
  }

  private static Container.Builder container(String letter, PodSandbox pod, Image image) {
    return Container.newBuilder().setId(letter.repeat(64)).setPodSandboxId(pod.getId())
        .setImage(ImageSpec.newBuilder().setImage(image.getId()))
        .putLabels(Labels.POD_NAME, pod.getMetadata().getName())
        .putLabels(Labels.POD_NAMESPACE, pod.getMetadata().getNamespace());
  }

  /** Runs before each request for the status of a container is answered. */
  void beforeStatus(Runnable action) {
    beforeStatus = action;
  }

  void removeContainers() {
    containers = List.of();
  }

  BindableService runtimeService() {
    return new RuntimeService();
  }

  BindableService imageService() {
    return new ImageService();
  }

  private static <T> void answer(StreamObserver<T> caller, T response) {
    caller.onNext(response);
    caller.onCompleted();
  }

  private final class RuntimeService extends RuntimeServiceGrpc.RuntimeServiceImplBase {
    @Override
    public void version(VersionRequest request, StreamObserver<VersionResponse> caller) {
      answer(caller, VersionResponse.newBuilder().setVersion("0.1.0").setRuntimeName("fake").setRuntimeVersion("1.2")
          .setRuntimeApiVersion("v1").build());
    }

    @Override
    public void listPodSandbox(ListPodSandboxRequest request, StreamObserver<ListPodSandboxResponse> caller) {
      answer(caller, ListPodSandboxResponse.newBuilder().addItems(ETCD).addItems(WEB).build());
    }

    @Override
    public void podSandboxStatus(PodSandboxStatusRequest request, StreamObserver<PodSandboxStatusResponse> caller) {
      answer(caller, PodSandboxStatusResponse.newBuilder().setStatus(PodSandboxStatus.newBuilder()
          .setNetwork(PodSandboxNetworkStatus.newBuilder().setIp("10.244.0.7"))).build());
    }

    @Override
    public void listContainers(ListContainersRequest request, StreamObserver<ListContainersResponse> caller) {
      answer(caller, ListContainersResponse.newBuilder().addAllContainers(containers).build());
    }

    @Override
    public void containerStatus(ContainerStatusRequest request, StreamObserver<ContainerStatusResponse> caller) {
      beforeStatus.run();
      var id = request.getContainerId();
      containers.stream().filter(each -> each.getId().startsWith(id)).findFirst().ifPresentOrElse(
          found -> answer(caller, ContainerStatusResponse.newBuilder().setStatus(statusOf(found))
              .putAllInfo(request.getVerbose() ? Map.of("info", "{\"pid\": 4419}") : Map.of()).build()),
          () -> caller.onError(Status.NOT_FOUND.withDescription("no " + id).asRuntimeException()));
    }

    private ContainerStatus.Builder statusOf(Container container) {
      return ContainerStatus.newBuilder().setId(container.getId()).setMetadata(container.getMetadata())
          .setState(container.getState()).setCreatedAt(container.getCreatedAt()).setStopSignalValue(19_000)
          .setLogPath(logs.resolve(container.getMetadata().getAttempt() + ".log").toString());
    }
  }

  private static final class ImageService extends ImageServiceGrpc.ImageServiceImplBase {
    @Override
    public void listImages(ListImagesRequest request, StreamObserver<ListImagesResponse> caller) {
      answer(caller, ListImagesResponse.newBuilder().addImages(UNTAGGED).addImages(NGINX).build());
    }

    @Override
    public void imageStatus(ImageStatusRequest request, StreamObserver<ImageStatusResponse> caller) {
      var name = request.getImage().getImage();
      var response = ImageStatusResponse.newBuilder();
      for (var image : List.of(NGINX, UNTAGGED)) {
        if (image.getId().equals(name) || image.getRepoTagsList().contains(name)) {
          response.setImage(image);
        }
      }
      answer(caller, response.build());
    }
  }
}
