package dev.keelson.api.etcd.v2.keys;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.call.CatchUp;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.etcd.tree.TreeService;
import dev.keelson.api.etcd.v2.auth.V2Guard;
import dev.keelson.api.etcd.v2.text.JsonResponses;
import dev.keelson.raft.RaftStatus;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.store.v2.TreeReply;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Handles {@code /v2/keys} and everything below it. */
public final class KeysHandler implements HttpHandler {
  private static final Set<String> METHODS = Set.of("HEAD", "GET", "PUT", "POST", "DELETE");

  private final TreeService tree;
  private final KeysParser parser;
  private final KeysResponses responses;
  private final V2Guard guard;
  private final CatchUp catchUp;

  /** {@code clusterId} is hexadecimal. */
  public KeysHandler(TreeService tree, V2Guard guard, CatchUp catchUp, String clusterId, Supplier<RaftStatus> raft) {
    this.tree = tree;
    this.guard = guard;
    this.catchUp = catchUp;
    this.parser = new KeysParser(tree::nowNanos);
    this.responses = new KeysResponses(clusterId, raft);
  }

  /** Whether the path is {@code /v2/keys} or below it. */
  public static boolean serves(String path) {
    return path.startsWith(KeysParser.PREFIX)
        && (path.length() == KeysParser.PREFIX.length() || path.charAt(KeysParser.PREFIX.length()) == '/');
  }

  @Override
  public void handle(HttpCall call) {
    if (!METHODS.contains(call.method())) {
      TextResponses.notAllowed(call, "HEAD,GET,PUT,POST,DELETE");
      return;
    }
    switch (parser.parse(call)) {
      case KeysRequest.Refused(var error) -> responses.refuse(call, error);
      case KeysRequest.Valid valid when needsLeader(valid) ? catchUp.isCurrent() : catchUp.hasData() ->
          admit(call, valid);
      case KeysRequest.Valid valid -> {
        var _ = catchUp.confirm().thenRun(() -> admit(call, valid)).exceptionally(failure -> {
          responses.refuse(call, KeysError.of(KeysError.Kind.RAFT_INTERNAL, errorText(failure)));
          return null;
        });
      }
    }
  }

  private static boolean needsLeader(KeysRequest.Valid request) {
    return request instanceof KeysRequest.Write || (request instanceof KeysRequest.Read read && read.quorum());
  }

  private void admit(HttpCall call, KeysRequest.Valid request) {
    BooleanSupplier outdated = request instanceof KeysRequest.Watch ? catchUp.outdated(guard::version) : () -> false;
    tree.countGet(guard.hasEnabledFile()); // etcd reads the auth flag here, which counts in its statistics
    if (guard.isAuthDisabled()) {
      execute(call, request, outdated);
      return;
    }
    var key = call.path().substring(KeysParser.PREFIX.length());
    V2Guard.decide(call, guard.mayUse(call, key, request.recursive()), admitted -> {
      if (admitted) {
        execute(call, request, outdated);
      } else {
        responses.refuse(call, KeysError.of(KeysError.Kind.UNAUTHORIZED, "Insufficient credentials"));
      }
    });
  }

  private void execute(HttpCall call, KeysRequest.Valid request, BooleanSupplier outdated) {
    switch (request) {
      case KeysRequest.Read read -> read(call, read);
      case KeysRequest.Write(var command, _, var omitsNodes) -> respond(call, tree.submit(command), omitsNodes);
      case KeysRequest.Watch(var wanted) -> tree.watch(new KeysWatch(call, responses, wanted.stream(), outdated),
          wanted);
    }
  }

  /** Serves a cached file on the calling thread, because a thread hop would cost more than the read. */
  private void read(HttpCall call, KeysRequest.Read read) {
    var cached = read.quorum() ? Optional.<TreeReply>empty() : tree.getCached(read.path());
    if (cached.isPresent()) {
      respond(call, cached.get(), false);
    } else {
      respond(call, tree.get(read.path(), read.recursive(), read.quorum()), false);
    }
  }

  private void respond(HttpCall call, CompletableFuture<TreeReply> reply, boolean omitsNodes) {
    var _ = reply.whenComplete((result, failure) -> {
      if (failure != null) {
        responses.refuse(call, KeysError.of(KeysError.Kind.RAFT_INTERNAL, errorText(failure)));
      } else {
        respond(call, result, omitsNodes);
      }
    });
  }

  private void respond(HttpCall call, TreeReply reply, boolean omitsNodes) {
    switch (reply) {
      case TreeReply.Succeeded(var index, var event) ->
          responses.success(call, event.created() ? 201 : 200, index,
              omitsNodes ? TreeJson.actionOnly(event) : TreeJson.event(event));
      case TreeReply.Listed(var index, var cursor) ->
          new KeysListing(tree, cursor, call.begin(200, JsonResponses.JSON, responses.headers(index))).start();
      case TreeReply.Refused(var refusal) -> responses.refuse(call, KeysError.of(refusal));
      case TreeReply.Swept _ -> throw new IllegalStateException("unexpected expiry reply to an HTTP request");
    }
  }

  /** As in etcd, a proposal without a leader results in a timeout. */
  private static String errorText(Throwable failure) {
    var text = String.valueOf(Errors.status(failure).getDescription());
    return text.equals(EtcdError.NO_LEADER.text()) ? EtcdError.TIMEOUT.text() : text;
  }
}
