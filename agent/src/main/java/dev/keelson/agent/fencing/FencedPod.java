package dev.keelson.agent.fencing;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.orchestrator.object.ObjectKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The record on disk with which the next agent keeps a fenced pod running, or guards it, before reading the API. */
record FencedPod(String uid, ObjectKey key, Path cgroup) {
  private static final String SUFFIX = ".pod";

  static List<FencedPod> readAll(Path directory) throws IOException {
    var pods = new ArrayList<FencedPod>();
    for (var file : OwnedFiles.entries(directory)) {
      if (file.toString().endsWith(SUFFIX)) {
        var lines = Files.readAllLines(file);
        if (lines.size() < 4) {
          throw new IOException(file + " does not describe a fenced pod; delete the file");
        }
        pods.add(new FencedPod(lines.get(0), new ObjectKey(lines.get(1), lines.get(2)), Path.of(lines.get(3))));
      }
    }
    return pods;
  }

  void write(Path directory) throws IOException {
    AtomicFile.at(Files.createDirectories(directory).resolve(uid + SUFFIX))
        .write(String.join("\n", uid, key.namespace(), key.name(), cgroup.toString()));
  }

  void delete(Path directory) throws IOException {
    Files.deleteIfExists(directory.resolve(uid + SUFFIX));
  }
}
