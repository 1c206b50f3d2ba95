package dev.keelson.api.etcd.v2.auth;

import dev.keelson.api.etcd.auth.Passwords;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.etcd.tree.TreeService;
import dev.keelson.api.etcd.v2.auth.Entries.Result;
import dev.keelson.api.etcd.v2.text.JsonResponses;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.store.model.Bytes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** {@code /v2/auth}: users, roles, and whether authentication is enabled. */
public final class AuthHandler implements HttpHandler {
  private static final String PATH = "/v2/auth/";
  private static final String ENABLE = PATH + "enable";
  private static final String METHODS = "GET,PUT,DELETE";
  private static final Result EMPTY_OK = new Result(200, Bytes.EMPTY);

  private final V2Guard guard;
  private final AuthToggle toggle;
  private final Map<String, Entries> collections;
  private final Map<String, String> headers;

  /** {@code clusterId} is hexadecimal. */
  public AuthHandler(AuthTree tree, TreeService service, Passwords passwords, V2Guard guard, String clusterId) {
    var files = new AuthFiles(tree, service);
    var roles = new RoleEntries(tree, files);
    this.guard = guard;
    this.toggle = new AuthToggle(tree, files, roles);
    this.collections = Map.of("users", new UserEntries(tree, files, passwords), "roles", roles);
    this.headers = Map.of(JsonResponses.CLUSTER_ID, clusterId);
  }

  /** Whether the path is below {@code /v2/auth/}. */
  public static boolean serves(String path) {
    return path.startsWith(PATH);
  }

  @Override
  public void handle(HttpCall call) {
    if (call.path().equals(ENABLE)) {
      toggle(call);
      return;
    }
    var names = List.of(call.path().substring(PATH.length()).split("/"));
    var entries = collections.get(names.getFirst());
    if (entries == null) {
      TextResponses.notFound(call);
    } else if (names.size() == 1) {
      serveCollection(call, entries);
    } else if (names.size() == 2) {
      serveEntry(call, entries, names.getLast());
    } else {
      JsonResponses.message(call, 400, "Invalid path", Map.of());
    }
  }

  private void toggle(HttpCall call) {
    switch (call.method()) {
      case "GET" -> JsonResponses.json(call, 200, toggle.show(), headers);
      case "PUT" -> runIfAuthorized(call, () -> toggle.enable().thenApply(_ -> EMPTY_OK));
      case "DELETE" -> runIfAuthorized(call, () -> toggle.disable().thenApply(_ -> EMPTY_OK));
      default -> TextResponses.notAllowed(call, METHODS);
    }
  }

  private void serveCollection(HttpCall call, Entries entries) {
    if (call.method().equals("GET")) {
      runIfAuthorized(call, () -> completed(entries.list()));
    } else {
      TextResponses.notAllowed(call, "GET");
    }
  }

  private void serveEntry(HttpCall call, Entries entries, String name) {
    switch (call.method()) {
      case "GET" -> runIfAuthorized(call, () -> completed(entries.show(name)));
      case "PUT" -> runIfAuthorized(call, () -> entries.put(name, call.body()));
      case "DELETE" -> runIfAuthorized(call, () -> entries.delete(name).thenApply(_ -> EMPTY_OK));
      default -> TextResponses.notAllowed(call, METHODS);
    }
  }

  private static CompletableFuture<Result> completed(byte[] body) {
    return CompletableFuture.completedFuture(new Result(200, Bytes.wrap(body)));
  }

  /** Runs the request if the user may execute it. */
  private void runIfAuthorized(HttpCall call, Supplier<CompletableFuture<Result>> work) {
    var _ = guard.mayManageUsers(call).thenCompose(admitted -> {
      if (!admitted) {
        throw V2Guard.insufficientCredentials();
      }
      return work.get();
    }).whenComplete((result, failure) -> {
      if (failure == null) {
        JsonResponses.json(call, result.status(), result.body().array(), headers);
      } else {
        refuse(call, failure);
      }
    });
  }

  private void refuse(HttpCall call, Throwable failure) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      refuse(call, failure.getCause());
    } else if (failure instanceof AuthRefusal refused) {
      // Clients without authentication do not even learn the id of the cluster.
      JsonResponses.message(call, refused.status(), refused.text(), refused.status() == 401 ? Map.of() : headers);
    } else {
      JsonResponses.message(call, 500, "Internal Server Error", headers);
    }
  }
}
