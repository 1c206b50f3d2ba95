package dev.keelson.orchestrator.operations.files;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.base.Causes;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.client.files.CatalogFollower;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.client.files.PartialFile;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Serves the requests of {@link FileClient}, on request threads. */
public final class FileRoutes {
  /** The subdirectory of a server's data directory that holds the copies. */
  public static final String DIRECTORY = "shared-files";

  private final FileDirectory own;
  private final OtherServers others;

  @FunctionalInterface
  private interface Route {
    void handle(ApiCall call, SharedFile file) throws IOException, InterruptedException;
  }

  FileRoutes(FileDirectory own, OtherServers others) {
    this.own = own;
    this.others = others;
  }

  /** Adds the routes, and keeps the server's copies current until the result is closed. */
  public static AutoCloseable start(ApiServer server, RunningMember member, String name, Path data, Path kubeconfig) {
    var connections = new ServerConnections(member, kubeconfig);
    var others = new OtherServers(connections::byName);
    var follower = new CatalogFollower(server.client(User.SERVER));
    var own = new FileDirectory(name, data.resolve(DIRECTORY), others, follower::wake, SystemTime.CLOCK);
    new FileRoutes(own, others).addTo(server.routes());
    follower.start(own::reconcile);
    return () -> {
      follower.close();
      connections.close();
    };
  }

  void addTo(ProgramRoutes routes) {
    routes.add("GET", FileClient.PATH, call -> handle(call, this::read))
        .add("PUT", FileClient.PATH, call -> handle(call, this::write))
        .add("POST", FileClient.PATH, call -> handle(call, this::copy));
  }

  private static void handle(ApiCall call, Route route) {
    try {
      route.handle(call, file(call));
    } catch (IOException failed) {
      throw Refusals.unavailable(Causes.of(failed));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Refusals.unavailable("the request was interrupted: try again");
    }
  }

  private static SharedFile file(ApiCall call) {
    try {
      return new SharedFile(
          call.info().path().substring(FileClient.PATH.length()), call.query().number("size").orElse(0L));
    } catch (IllegalArgumentException malformed) {
      throw Refusals.badRequest(String.valueOf(malformed.getMessage()));
    }
  }

  private static long offset(ApiCall call, SharedFile file) {
    return call.query().number("offset").filter(offset -> offset >= 0 && offset < file.size())
        .orElseThrow(() -> Refusals.badRequest("offset must be a position within the file"));
  }

  /** A server without a copy relays the chunk, because a node may be unable to reach the other servers. */
  private void read(ApiCall call, SharedFile file) throws IOException, InterruptedException {
    boolean isHere = own.has(file);
    if (!isHere && call.query().flag("local")) {
      throw new IOException("it has no copy");
    }
    PartialFile.Source source = isHere ? own::read : others;
    call.replyBytes(200, FileClient.CONTENT_TYPE,
        source.readChunk(file, offset(call, file), call.query().flag("suspect")));
  }

  private void write(ApiCall call, SharedFile file) throws IOException {
    boolean written = own.write(file, offset(call, file), call.http().body());
    call.replyBytes(written ? 202 : FileClient.ALREADY_STORED, "application/json", Records.encode(Map.of()));
  }

  private void copy(ApiCall call, SharedFile file) throws InterruptedException {
    boolean retry = call.query().flag("retry");
    var copies = new ArrayList<>(List.of(own.request(file, retry)));
    if (!call.query().flag("local")) {
      copies.addAll(others.request(file, retry));
    }
    call.replyBytes(200, "application/json", Records.encode(copies));
  }
}
