package dev.keelson.agent.volume.files;

import dev.keelson.agent.linux.FileStatus;
import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.OpenDirectory;
import dev.keelson.agent.linux.RawPath;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodFSGroupChangePolicy;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;

/**
 * The owner of a pod's volumes.
 *
 * @param group {@code fsGroup}, to which the pod's processes belong
 * @param user the uid of the pod's containers, if they all have the same
 */
public record Ownership(OptionalInt group, OptionalInt user) {
  private static final int SETGID = 02000;
  private static final int READ_BITS = 0440;
  private static final int READ_WRITE_BITS = 0660;
  private static final int EXECUTE_BITS = 0110;

  public static Ownership of(Pod pod) {
    var spec = pod.spec();
    var context = spec.securityContext();
    return new Ownership(number(context.fsGroup()), user(spec, number(context.runAsUser())));
  }

  private static OptionalInt user(PodSpec spec, OptionalInt podUser) {
    var users = new HashSet<OptionalInt>();
    for (var container : Containers.withResources(spec)) {
      var own = number(container.securityContext().runAsUser());
      users.add(own.isPresent() ? own : podUser);
    }
    return users.size() == 1 ? users.iterator().next() : OptionalInt.empty();
  }

  private static OptionalInt number(OptionalLong value) {
    return value.isPresent() ? OptionalInt.of((int) value.getAsLong()) : OptionalInt.empty();
  }

  /** Whether the files can be made readable for the pod's processes only. */
  public boolean hasOwner() {
    return group.isPresent() || user.isPresent();
  }

  /**
   * Like {@link #applyFsGroup}, but honours {@code fsGroupChangePolicy}, because the volume may have millions of files.
   */
  public void applyByPolicy(Pod pod, Path top) throws IOException {
    var policy = pod.spec().securityContext().fsGroupChangePolicy();
    if (!(policy == PodFSGroupChangePolicy.ON_ROOT_MISMATCH && hasFsGroup(top.toRealPath()))) {
      applyFsGroup(top, false);
    }
  }

  /** Whether the directory itself is as {@link #applyFsGroup} leaves it for writing. */
  private boolean hasFsGroup(Path directory) throws IOException {
    int access = READ_WRITE_BITS | EXECUTE_BITS | SETGID;
    return group.equals(OptionalInt.of((int) Files.getAttribute(directory, "unix:gid")))
        && (Permissions.of(directory) & access) == access;
  }

  private static int access(boolean readOnly) {
    return readOnly ? READ_BITS : READ_WRITE_BITS;
  }

  /**
   * Gives a directory and all that is in it to the group. Links in it are not followed, and mounts are left out.
   * The directory itself comes last, so that work which was interrupted does not look complete.
   */
  public void applyFsGroup(Path top, boolean readOnly) throws IOException {
    if (group.isEmpty()) {
      return;
    }
    int id = group.getAsInt();
    ToIntFunction<FileStatus> permissions =
        file -> file.permissions() | access(readOnly) | (file.isDirectory() ? EXECUTE_BITS | SETGID : 0);
    try (var opened = OpenDirectory.open(top)) {
      FileTree.walk(opened, (directory, name, file) -> {
        if (file.group() != id || (!file.isLink() && file.permissions() != permissions.applyAsInt(file))) {
          directory.changeGroup(name, id, permissions);
        }
      });
      opened.changeGroup(RawPath.SELF, id, permissions);
    }
  }
}
