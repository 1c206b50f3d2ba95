package dev.keelson.agent.runtime.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The images of a container runtime. Calls block, and {@link ArchiveImports} makes one at a time. */
public interface ImageStore {
  /**
   * Imports an archive. Its tags replace those of the same name.
   *
   * @return the full names of its images, which pods can use from now on
   * @throws IOException with the cause, without the name of the archive
   */
  List<String> load(Path archive) throws IOException, InterruptedException;

  boolean contains(String image);
}
