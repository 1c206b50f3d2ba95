package dev.keelson.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Serves the console's page and assets from the class path. They contain no data, so they need no authentication.
 * Thread-safe. The first request for a file blocks while the file is read.
 */
public final class ConsoleFiles {
  /** The path of the console's first page. */
  public static final String ROOT = "/ui/";

  private static final String BARE_ROOT = "/ui";
  private static final String ASSETS = ROOT + "assets/";
  private static final Pattern ASSET_NAME = Pattern.compile("[\\w-][\\w.-]{0,200}\\.(js|css|svg)");
  private static final Pattern GZIP = Pattern.compile("(?i)\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");
  private static final Map<String, String> TYPES =
      Map.of("js", "text/javascript; charset=utf-8", "css", "text/css; charset=utf-8", "svg", "image/svg+xml");
  private static final int NONCE_BYTES = 18;

  private final String directory;
  private final SecureRandom random = new SecureRandom();

  /** Holds only files that exist, so clients cannot make it grow. */
  private final Map<String, byte[]> cache = new ConcurrentHashMap<>();

  public ConsoleFiles() {
    this("/dev/keelson/console/web/");
  }

  ConsoleFiles(String directory) {
    this.directory = directory;
  }

  /** Whether the path is {@code /ui} or below it. */
  public static boolean isConsolePath(String path) {
    return path.startsWith(ROOT) || path.equals(BARE_ROOT);
  }

  /** Serves a {@linkplain #isConsolePath console path}. All paths but assets get the single-page app. */
  public void serve(HttpCall call) {
    if (!call.method().equals("GET") && !call.method().equals("HEAD")) {
      respondText(call, 405, "method not allowed", new Header("Allow", "GET, HEAD"));
    } else if (call.path().equals(BARE_ROOT)) {
      respondText(call, 302, "the console is at " + ROOT, new Header("Location", ROOT));
    } else if (call.path().startsWith(ASSETS)) {
      serveAsset(call, call.path().substring(ASSETS.length()));
    } else {
      servePage(call);
    }
  }

  private void servePage(HttpCall call) {
    var template = read("index.html");
    if (template.isEmpty()) {
      respondText(call, 404, "this build does not contain the console's files");
      return;
    }
    var bytes = new byte[NONCE_BYTES];
    random.nextBytes(bytes);
    var nonce = Base64.getUrlEncoder().encodeToString(bytes);
    var html = new String(template.get(), UTF_8).replace("__NONCE__", nonce);
    call.respond(200, "text/html; charset=utf-8", html.getBytes(UTF_8), SecurityHeaders.page(nonce));
  }

  private void serveAsset(HttpCall call, String name) {
    var matcher = ASSET_NAME.matcher(name);
    var compressed = matcher.matches() ? read("assets/" + name + ".gz") : Optional.<byte[]>empty();
    if (compressed.isEmpty()) {
      respondText(call, 404, "no such file; if the server was upgraded, reload the page");
      return;
    }
    var headers = SecurityHeaders.asset();
    boolean gzip = call.headers("accept-encoding").stream().anyMatch(value -> GZIP.matcher(value).find());
    if (gzip) {
      headers.add(new Header("Content-Encoding", "gzip"));
    }
    call.respond(200, TYPES.getOrDefault(matcher.group(1), ""), gzip ? compressed.get() : gunzip(compressed.get()),
        headers);
  }

  private Optional<byte[]> read(String name) {
    return Optional.ofNullable(cache.computeIfAbsent(name, _ -> {
      try (var file = ConsoleFiles.class.getResourceAsStream(directory + name)) {
        return file == null ? null : file.readAllBytes();
      } catch (IOException unreadable) {
        throw new UncheckedIOException("failed to read the console's file " + name, unreadable);
      }
    }));
  }

  private static byte[] gunzip(byte[] compressed) {
    try (var plain = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      return plain.readAllBytes();
    } catch (IOException damaged) {
      throw new UncheckedIOException("a file of the console is damaged", damaged);
    }
  }

  private static void respondText(HttpCall call, int status, String text, Header... more) {
    var headers = SecurityHeaders.data();
    headers.addAll(List.of(more));
    call.respond(status, "text/plain; charset=utf-8", (text + "\n").getBytes(UTF_8), headers);
  }
}
