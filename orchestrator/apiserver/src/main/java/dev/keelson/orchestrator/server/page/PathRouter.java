package dev.keelson.orchestrator.server.page;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.zpages.ZPages;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Routes non-resource paths to their {@link PathHandler}. Filled at startup; request threads only read it. */
public final class PathRouter {
  private static final Set<String> READS = Set.of("GET", "HEAD");

  private final TreeMap<String, PathHandler> handlers = new TreeMap<>();
  private final Set<String> withSlash = new HashSet<>();
  private final Set<String> trees = new HashSet<>();
  private final Set<String> unlisted = new HashSet<>();
  private Supplier<? extends Collection<String>> others = List::of;

  /** Adds a handler for exactly this path. */
  public PathRouter add(String path, PathHandler handler) {
    handlers.put(path, handler);
    return this;
  }

  /** Adds a handler whose path may also end with a slash, like those of go-restful's web services. */
  public PathRouter addService(String path, PathHandler handler) {
    withSlash.add(path);
    return add(path, handler);
  }

  /** Adds a handler that also serves all paths below this one. */
  public PathRouter addTree(String path, PathHandler handler) {
    trees.add(path);
    return add(path, handler);
  }

  /** Adds a handler that the index of paths does not show. */
  public PathRouter addUnlisted(String path, PathHandler handler) {
    unlisted.add(path);
    return add(path, handler);
  }

  /** Adds {@code /statusz} and {@code /flagz}. */
  public PathRouter addZPages(ZPages zpages) {
    var debugging = List.of("/flagz", "/healthz", "/livez", "/metrics", "/readyz", "/version");
    return add("/flagz", call -> reply(call, zpages.flagz(accept(call))))
        .add("/statusz", call -> reply(call, zpages.statusz(accept(call), debugging)));
  }

  private static String accept(ApiCall call) {
    return call.http().header("accept").orElse("");
  }

  private static void reply(ApiCall call, ZPages.Reply reply) {
    call.replyBytes(200, reply.type(), reply.body());
  }

  /** Adds these paths, which other handlers serve, to the index at {@code /}. */
  public PathRouter alsoList(Supplier<? extends Collection<String>> paths) {
    others = paths;
    return this;
  }

  public void route(ApiCall call) {
    var path = call.info().path();
    if (path.isEmpty() || path.equals("/")) {
      index(call);
      return;
    }
    var handler = find(path);
    if (handler.isEmpty()) {
      replyNotFound(call);
    } else if (!READS.contains(call.http().method())) {
      throw Refusals.methodNotAllowed();
    } else {
      handler.get().handle(call);
    }
  }

  private Optional<PathHandler> find(String path) {
    return handlers.entrySet().stream()
        .filter(entry -> path.equals(entry.getKey())
            || (withSlash.contains(entry.getKey()) && path.equals(entry.getKey() + "/"))
            || (trees.contains(entry.getKey()) && path.startsWith(entry.getKey() + "/")))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private void index(ApiCall call) {
    var document = JsonNodeFactory.instance.objectNode();
    var paths = document.putArray("paths");
    var listed = new TreeSet<>(handlers.keySet());
    listed.removeAll(unlisted);
    listed.addAll(others.get());
    listed.forEach(paths::add);
    call.replyBytes(200, "application/json", document.toPrettyString().getBytes(StandardCharsets.UTF_8));
  }

  /** Responds with the 404 page of Go's HTTP server. */
  public static void replyNotFound(ApiCall call) {
    call.replyBytes(404, "text/plain; charset=utf-8", "404 page not found\n".getBytes(StandardCharsets.UTF_8));
  }
}
