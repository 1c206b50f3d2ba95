package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.linux.Footprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A runtime that writes down what it is asked to do, and makes new logs. */
public final class FakeRuntimeContents implements RuntimeContents {
  final List<ContainerInfo> containers = new ArrayList<>();
  final List<SandboxInfo> sandboxes = new ArrayList<>();
  final List<ImageInfo> images = new ArrayList<>();
  final List<String> asked = new ArrayList<>();
  boolean refuses;

  @Override
  public List<ContainerInfo> containers() {
    return List.copyOf(containers);
  }

  @Override
  public List<SandboxInfo> sandboxes() {
    return List.copyOf(sandboxes);
  }

  @Override
  public List<ImageInfo> images() {
    return List.copyOf(images);
  }

  @Override
  public Map<String, Footprint> layers() {
    return Map.of();
  }

  private void note(String what) throws IOException {
    if (refuses) {
      throw new IOException("the runtime is busy");
    }
    asked.add(what);
  }

  @Override
  public void removeContainer(String id) throws IOException {
    note("container " + id);
    containers.removeIf(container -> container.id().equals(id));
  }

  @Override
  public void removeSandbox(String id) throws IOException {
    note("sandbox " + id);
    sandboxes.removeIf(sandbox -> sandbox.id().equals(id));
  }

  @Override
  public void removeImage(String id) throws IOException {
    note("image " + id);
    images.removeIf(image -> image.id().equals(id));
  }

  @Override
  public void reopenLog(String containerId) throws IOException {
    note("log of " + containerId);
    for (var container : containers) {
      if (container.id().equals(containerId)) {
        Files.writeString(container.log(), "");
      }
    }
  }

  public static ContainerInfo container(String id, boolean running, long createdSecond, Path log) {
    return new ContainerInfo(id, "pod", "c", running, Instant.ofEpochSecond(createdSecond), Set.of("image"), log);
  }
}
