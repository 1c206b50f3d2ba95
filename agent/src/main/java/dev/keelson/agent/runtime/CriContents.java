package dev.keelson.agent.runtime;

import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.runtime.config.ContainerRequest;
import dev.keelson.agent.runtime.config.Labels;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.Container;
import dev.keelson.agent.runtime.cri.proto.ContainerState;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.agent.runtime.cri.proto.PodSandbox;
import dev.keelson.agent.runtime.cri.proto.PodSandboxState;
import dev.keelson.agent.runtime.gc.ContainerInfo;
import dev.keelson.agent.runtime.gc.ImageInfo;
import dev.keelson.agent.runtime.gc.RuntimeContents;
import dev.keelson.agent.runtime.gc.SandboxInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists and deletes what the node's container runtime stores.
 *
 * @param logs the parent of the pods' log directories
 * @param pauseImage the image of sandboxes, which no container shows as used
 * @param imported the full names of the images that came from archives
 */
public record CriContents(Cri cri, Path logs, String pauseImage, Supplier<Set<String>> imported)
    implements RuntimeContents {
  /** A call to the runtime, whose failure is converted to an IOException. */
  private interface Call<T> {
    T run() throws CriFailure;
  }

  private static <T> T call(Call<T> call) throws IOException {
    try {
      return call.run();
    } catch (CriFailure failed) {
      throw new IOException(failed.text(), failed);
    }
  }

  /** Returns the ids of all sandboxes, including stopped ones. */
  public Set<String> sandboxIds() throws IOException {
    return call(() -> cri.sandboxes().list().stream().map(PodSandbox::getId).collect(Collectors.toSet()));
  }

  @Override
  public List<ContainerInfo> containers() throws IOException {
    return call(() -> cri.containers().list().stream().map(this::toInfo).toList());
  }

  private ContainerInfo toInfo(Container container) {
    var labels = container.getLabelsMap();
    var uid = labels.getOrDefault(Labels.POD_UID, "");
    var name = container.getMetadata().getName();
    var log = logs.resolve(labels.getOrDefault(Labels.POD_NAMESPACE, "") + "_"
        + labels.getOrDefault(Labels.POD_NAME, "") + "_" + uid)
        .resolve(ContainerRequest.logPath(name, container.getMetadata().getAttempt()));
    return new ContainerInfo(container.getId(), uid, name,
        container.getState() == ContainerState.CONTAINER_RUNNING,
        Instant.EPOCH.plusNanos(container.getCreatedAt()), imageIds(container), log);
  }

  private static Set<String> imageIds(Container container) {
    var own = container.getImageId().isEmpty() ? container.getImageRef() : container.getImageId();
    var mounted = container.getAnnotationsOrDefault(Labels.VOLUME_IMAGES, "").split(",", -1);
    return Stream.concat(Stream.of(own), Stream.of(mounted)).filter(id -> !id.isEmpty()).collect(Collectors.toSet());
  }

  @Override
  public List<SandboxInfo> sandboxes() throws IOException {
    return call(() -> cri.sandboxes().list().stream().map(sandbox -> new SandboxInfo(sandbox.getId(),
        sandbox.getMetadata().getUid(), sandbox.getState() == PodSandboxState.SANDBOX_READY,
        Instant.EPOCH.plusNanos(sandbox.getCreatedAt()))).toList());
  }

  @Override
  public List<ImageInfo> images() throws IOException {
    return call(() -> cri.images().list().stream().map(this::toInfo).toList());
  }

  private ImageInfo toInfo(Image image) {
    var names = Stream.concat(image.getRepoDigestsList().stream(), image.getRepoTagsList().stream()).toList();
    boolean pinned = image.getPinned() || names.contains(pauseImage) || !Collections.disjoint(names, imported.get());
    return new ImageInfo(image.getId(), names, image.getSize(), pinned);
  }

  @Override
  public Map<String, Footprint> layers() throws IOException {
    var layers = new HashMap<String, Footprint>();
    for (var stats : call(() -> cri.containers().stats())) {
      var layer = stats.getWritableLayer();
      layers.put(stats.getAttributes().getId(),
          new Footprint(layer.getUsedBytes().getValue(), layer.getInodesUsed().getValue()));
    }
    return layers;
  }

  @Override
  public void removeContainer(String id) throws IOException {
    call(() -> {
      cri.containers().remove(id);
      return id;
    });
  }

  @Override
  public void removeSandbox(String id) throws IOException {
    call(() -> {
      cri.sandboxes().stopAndRemove(id);
      return id;
    });
  }

  @Override
  public void removeImage(String id) throws IOException {
    call(() -> {
      cri.images().remove(id);
      return id;
    });
  }

  @Override
  public void reopenLog(String containerId) throws IOException {
    call(() -> {
      cri.containers().reopenLog(containerId);
      return containerId;
    });
  }
}
