package dev.keelson.raft.disk;

import dev.keelson.base.file.FileSync;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A file beside the state of a restored member, with the ids of the members of the cluster that it has replaced. Only a
 * member of that cluster connects to one of these ids, and is then told that it was removed. Otherwise a majority of
 * them would keep serving the old data.
 *
 * @param directory the directory of the member's state, not of its log
 */
public record SupersededMembers(Path directory) {
  /** Returns no ids for a member that was not restored. */
  public Set<Long> read() throws IOException {
    return !Files.exists(file()) ? Set.of() : Files.readAllLines(file(), StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.matches("\\p{XDigit}{1,16}")).map(line -> Long.parseUnsignedLong(line, 16))
        .collect(Collectors.toUnmodifiableSet());
  }

  public void write(Set<Long> ids) throws IOException {
    FileSync.sync(Files.write(file(), ids.stream().map(Long::toHexString).sorted().toList()));
  }

  private Path file() {
    return directory.resolve("superseded");
  }
}
