package dev.keelson.localcluster.kubeconfig;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.TextFile;
import dev.keelson.localcluster.machine.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A file that is read and written with the permissions of its user, not with root's. So it gets the right owner, and a
 * symbolic link leads only where that user could write anyway.
 *
 * @param owner {@code UID:GID}, or {@link #SELF}
 */
record OwnedFile(String owner, Path path) {
  /** The account of this process. */
  static final String SELF = "-";

  private static final String READ = """
      if [ -e "$1" ]; then cat -- "$1"; fi
      """;

  /** Checks the length ($2) before it replaces the file, in case this process was killed while sending the text. */
  private static final String WRITE = """
      umask 077
      file=$(readlink -m -- "$1")
      if [ -e "$file" ] && ! { [ -f "$file" ] && [ -w "$file" ]; }; then
        echo "$file is not a writable file" >&2
        exit 1
      fi
      mkdir -p -- "${file%/*}/"
      draft=$(mktemp -- "$file.XXXXXX")
      trap 'rm -f -- "$draft"' EXIT
      cat >"$draft"
      [ "$(wc -c <"$draft")" -eq "$2" ]
      if [ -e "$file" ]; then chown --reference="$file" -- "$draft" 2>/dev/null || true; fi
      sync -- "$draft"
      mv -f -- "$draft" "$file"
      """;

  /** Reads the file; a missing file is empty. */
  TextFile read() throws IOException {
    return TextFile.decode(path.toString(), run(READ, ""));
  }

  /** Replaces the file atomically, with mode 600. */
  void write(String text) throws IOException {
    run(WRITE, text);
  }

  private byte[] run(String script, String input) throws IOException {
    var command = new ArrayList<String>();
    if (!owner.equals(SELF)) {
      var ids = owner.split(":", 2);
      command.addAll(List.of("setpriv", "--reuid=" + ids[0], "--regid=" + ids[1], "--init-groups"));
    }
    command.addAll(List.of("sh", "-ec", script, "sh", path.toString(),
        Integer.toString(input.getBytes(UTF_8).length)));
    var result = Programs.run(command, input);
    if (!result.succeeded()) {
      throw new IOException(result.errorText());
    }
    return result.output();
  }
}
