package dev.keelson.agent.server;

import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.serving.http.BlockingResponseStream;
import dev.keelson.serving.http.HttpCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Serves {@code /logs/}: the node's log directory, listed as Go's file server does, and nothing outside of it. */
final class LogDirectory {
  private static final int BUFFER_BYTES = 64 << 10;

  private final Path root;

  LogDirectory(Path root) {
    this.root = root;
  }

  void handleRequest(HttpCall call, Route route) {
    try {
      var path = resolveInRoot(String.join("/", route.rest()));
      if (Files.isDirectory(path)) {
        call.respond(200, "text/html; charset=utf-8", listing(path).getBytes(StandardCharsets.UTF_8));
      } else {
        send(call, path);
      }
    } catch (IOException gone) {
      throw missing();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Refuses symlinks that leave the directory, because a pod with write access could link to any file of the node. */
  private Path resolveInRoot(String name) throws IOException {
    var top = root.toRealPath();
    var path = top.resolve(name.replaceAll("^/+", "")).toRealPath();
    if (!path.startsWith(top) || !(Files.isRegularFile(path) || Files.isDirectory(path))) {
      throw missing();
    }
    return path;
  }

  private static Refusal missing() {
    return new Refusal(Reason.NOT_FOUND, "404 page not found");
  }

  private static String listing(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      var page = new StringBuilder("<!doctype html>\n<pre>\n");
      files.sorted().forEach(file -> {
        var name = escaped(file.getFileName() + (Files.isDirectory(file) ? "/" : ""));
        page.append("<a href=\"").append(name).append("\">").append(name).append("</a>\n");
      });
      return page.append("</pre>\n").toString();
    }
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&#34;");
  }

  private static void send(HttpCall call, Path file) throws IOException, InterruptedException {
    try (var in = Files.newInputStream(file)) {
      var response = new BlockingResponseStream(call.begin(200, "text/plain; charset=utf-8", List.of()));
      for (var chunk = in.readNBytes(BUFFER_BYTES); chunk.length > 0; chunk = in.readNBytes(BUFFER_BYTES)) {
        response.write(chunk);
      }
      response.end();
    }
  }
}
