package dev.keelson.agent.runtime.cri;

import dev.keelson.agent.linux.PageCache;
import dev.keelson.agent.runtime.cri.proto.AuthConfig;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.agent.runtime.cri.proto.ImageFsInfoRequest;
import dev.keelson.agent.runtime.cri.proto.ImageServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.ImageSpec;
import dev.keelson.agent.runtime.cri.proto.ImageStatusRequest;
import dev.keelson.agent.runtime.cri.proto.ImageStatusResponse;
import dev.keelson.agent.runtime.cri.proto.ListImagesRequest;
import dev.keelson.agent.runtime.cri.proto.PullImageRequest;
import dev.keelson.agent.runtime.cri.proto.RemoveImageRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The CRI calls for images. Thread-safe; calls block. */
public final class Images {
  private static final Logger LOG = LoggerFactory.getLogger(Images.class);

  /** Enough for a large image over a slow link. The runtime itself aborts a pull that makes no progress. */
  private static final Duration PULL_TIMEOUT = Duration.ofHours(1);

  private final Cri cri;

  Images(Cri cri) {
    this.cri = cri;
  }

  /** Returns empty if the image is not on the node. */
  public Optional<Image> find(String name) throws CriFailure {
    var response = inspect(name, false);
    return response.hasImage() ? Optional.of(response.getImage()) : Optional.empty();
  }

  /** Returns the status; {@code verbose} adds the runtime's own details, such as the image's configuration. */
  public ImageStatusResponse inspect(String name, boolean verbose) throws CriFailure {
    var request = ImageStatusRequest.newBuilder().setImage(spec(name)).setVerbose(verbose).build();
    return cri.call(ImageServiceGrpc.getImageStatusMethod(), request);
  }

  /** Pulls an image. Layers that are present are not downloaded again. */
  public void pull(String name, Optional<AuthConfig> credentials) throws CriFailure {
    var request = PullImageRequest.newBuilder().setImage(spec(name));
    credentials.ifPresent(request::setAuth);
    cri.call(ImageServiceGrpc.getPullImageMethod(), request.build(), PULL_TIMEOUT);
    sync();
  }

  /**
   * Makes new images durable. containerd records a layer as complete while its files are only in memory, so a power cut
   * in the next half minute would leave an image with empty files, which is never unpacked again.
   */
  public void sync() {
    try {
      var directory = directory();
      if (directory.isPresent()) {
        PageCache.syncFileSystem(directory.get());
      }
    } catch (CriFailure | IOException failed) {
      LOG.warn("Failed to sync the images; a power cut within a minute may damage new ones: {}", failed.getMessage());
    }
  }

  public List<Image> list() throws CriFailure {
    return cri.call(ImageServiceGrpc.getListImagesMethod(), ListImagesRequest.getDefaultInstance()).getImagesList();
  }

  /** Returns a directory on the file system of the images, as the runtime sees it; empty if it names none. */
  public Optional<Path> directory() throws CriFailure {
    return cri.call(ImageServiceGrpc.getImageFsInfoMethod(), ImageFsInfoRequest.getDefaultInstance())
        .getImageFilesystemsList().stream().map(usage -> usage.getFsId().getMountpoint())
        .filter(path -> !path.isEmpty()).map(Path::of).findFirst();
  }

  /** Idempotent. */
  public void remove(String name) throws CriFailure {
    cri.call(ImageServiceGrpc.getRemoveImageMethod(), RemoveImageRequest.newBuilder().setImage(spec(name)).build());
  }

  private static ImageSpec spec(String name) {
    return ImageSpec.newBuilder().setImage(name).build();
  }
}
