package dev.keelson.api.etcd.member;

import dev.keelson.base.file.AtomicFile;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes the identity on disk: a few lines of text, written atomically. Only the first line ever changes:
 * the data format, which every release checks before it touches anything else.
 */
final class IdentityFile {
  private static final String FORMAT_LINE = "keelson-data-format ";

  private static final String JOINED = "joined";

  private final Path path;

  IdentityFile(Path directory) {
    this.path = directory.resolve("identity");
  }

  Optional<Identity> read() throws IOException, DirectoryException {
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    List<String> lines = Files.readAllLines(path, StandardCharsets.UTF_8);
    try {
      if (lines.isEmpty() || FORMAT_LINE.startsWith(lines.getFirst().trim())) {
        throw new IllegalArgumentException("it is empty or cut short");
      }
      var _ = format(lines.get(0));
      return Optional.of(identity(lines));
    } catch (IndexOutOfBoundsException | IllegalArgumentException damaged) {
      throw new DirectoryException("the file " + path + " is damaged: " + damaged.getMessage()
          + "; restore it from a backup, or remove this member and add it again with an empty data directory");
    }
  }

  private int format(String line) throws DirectoryException {
    int format = line.matches(FORMAT_LINE + "\\d{1,9}") ? Integer.parseInt(line.substring(FORMAT_LINE.length())) : 0;
    if (!DataFormat.isReadable(format)) {
      throw new DirectoryException("the data directory was written in another format (" + path + " begins with \""
          + line + "\", this program reads formats up to " + DataFormat.NEWEST + "); start the version that wrote it");
    }
    return format;
  }

  /** Does nothing if the file names that format already, or a higher one. */
  void raiseFormat(int format) throws IOException, DirectoryException {
    String[] firstAndRest = Files.readString(path).split("\\R", 2);
    if (format > format(firstAndRest[0])) {
      replace(FORMAT_LINE + format + "\n" + firstAndRest[1]);
    }
  }

  private static Identity identity(List<String> lines) {
    List<Member> members = new ArrayList<>();
    boolean joined = lines.get(3).equals(JOINED);
    for (String line : lines.subList(joined ? 4 : 3, lines.size())) {
      String[] words = line.split(" ", -1); // "member <id> <url,url>"
      List<String> urls = List.of(words[2].split(","));
      members.add(new Member(Long.parseUnsignedLong(words[1], 16), "", urls, List.of(), false));
    }
    return new Identity(hex(lines.get(1)), hex(lines.get(2)), members, joined);
  }

  private static long hex(String line) {
    return Long.parseUnsignedLong(line.substring(line.indexOf(' ') + 1), 16);
  }

  void write(Identity identity) throws IOException {
    var text = new StringBuilder()
        .append(FORMAT_LINE).append(DataFormat.FIRST)
        .append("\ncluster ").append(Long.toHexString(identity.clusterId()))
        .append("\nself ").append(Long.toHexString(identity.memberId()))
        .append(identity.joined() ? "\n" + JOINED + "\n" : "\n");
    for (Member member : identity.members()) {
      text.append("member ").append(Long.toHexString(member.id()))
          .append(' ').append(String.join(",", member.peerUrls())).append('\n');
    }
    replace(text);
  }

  private void replace(CharSequence text) throws IOException {
    AtomicFile.at(path).withTempName(path.getFileName() + ".tmp").write(text.toString());
  }
}
