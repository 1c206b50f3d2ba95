package dev.keelson.commands.console;

import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens a secret link in the desktop's browser. */
final class Browser {
  private Browser() {}

  /** Returns false if there is no desktop, or no {@code xdg-open}. */
  static boolean open(String link, Map<String, String> environment, String user) {
    try {
      var page = writeRedirect(link, environment, user);
      if (page.isPresent()) {
        var _ = new ProcessBuilder("xdg-open", page.get().toString()).redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD).start();
      }
      return page.isPresent();
    } catch (IOException _) {
      return false; // the link was printed too
    }
  }

  /**
   * Writes a private page that redirects to the link, because every local user can read a command line.
   *
   * @return empty if there is no desktop or the user is root, because a browser should not run as root
   */
  static Optional<Path> writeRedirect(String link, Map<String, String> environment, String user) throws IOException {
    var directory = environment.getOrDefault("XDG_RUNTIME_DIR", "");
    if (user.equals("root") || directory.isEmpty()
        || Stream.of("DISPLAY", "WAYLAND_DISPLAY").allMatch(name -> environment.getOrDefault(name, "").isEmpty())) {
      return Optional.empty();
    }
    var page = Path.of(directory, "keelson-console.html");
    AtomicFile.writeSecret(page, "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url="
        + link.replace("&", "&amp;").replace("\"", "&quot;") + "\">\n");
    return Optional.of(page);
  }
}
