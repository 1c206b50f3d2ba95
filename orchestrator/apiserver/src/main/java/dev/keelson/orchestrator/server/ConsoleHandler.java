package dev.keelson.orchestrator.server;

import dev.keelson.console.ConsoleFiles;
import dev.keelson.orchestrator.session.ConsoleLogin;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the console's files to anybody, because the login page is one of them. Passes other requests to the API. */
record ConsoleHandler(ConsoleFiles files, HttpHandler api, Executor threads) implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ConsoleHandler.class);

  @Override
  public void handle(HttpCall call) {
    if (ConsoleFiles.isConsolePath(call.path()) && !ConsoleLogin.isLoginPath(call.path())) {
      threads.execute(() -> serveFile(call));
    } else {
      api.handle(call);
    }
  }

  private void serveFile(HttpCall call) {
    try {
      files.serve(call);
    } catch (RuntimeException broken) {
      LOG.error("Failed to handle {} {}", call.method(), call.path(), broken);
      call.respond(500, "", new byte[0]);
    }
  }

  /** Rejects large bodies on console paths: no login needs one, and the sender is not authenticated. */
  @Override
  public void checkAccess(HttpCall call, Runnable admitted) {
    if (ConsoleFiles.isConsolePath(call.path())) {
      HttpHandler.super.refuseBody(call);
    } else {
      api.checkAccess(call, admitted);
    }
  }

  @Override
  public void refuseBody(HttpCall call) {
    api.refuseBody(call);
  }
}
