package dev.keelson.etcdctl.v3.watch;

import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.List;

/** Prints the events of a watch, and runs a command for each, on the watch's thread. */
final class WatchPrinter {
  private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";

  private final Session session;
  private final OutputLock outputLock;
  private final List<String> execute;

  WatchPrinter(Session session, OutputLock outputLock, List<String> execute) {
    this.session = session;
    this.outputLock = outputLock;
    this.execute = List.copyOf(execute);
  }

  /** Prints events until the watch ends. */
  void follow(ResumingWatch watching) throws InterruptedException {
    try {
      watching.follow(this::received);
    } catch (RpcException broken) {
      outputLock.print(() -> session.terminal()
          .printError("watch was canceled (" + ErrorText.of(broken.status()) + ")"));
    }
  }

  private boolean received(WatchResponse response) throws InterruptedException {
    outputLock.print(() -> print(response));
    return true;
  }

  private void print(WatchResponse response) throws InterruptedException {
    if (response.getCanceled()) {
      session.terminal().printError("watch was canceled (" + reason(response) + ")");
    } else if (response.getEventsCount() == 0) {
      session.terminal().out().println("progress notify: " + response.getHeader().getRevision());
    }
    session.report(new WatchReport(response));
    if (!execute.isEmpty()) {
      var command = new EventCommand(execute, session.terminal());
      for (var event : response.getEventsList()) {
        command.run(event, response.getHeader().getRevision());
      }
    }
  }

  private static String reason(WatchResponse response) {
    if (response.getCompactRevision() != 0) {
      return COMPACTED;
    }
    return response.getCreated() || response.getCancelReason().startsWith("etcdserver: ")
        ? response.getCancelReason()
        : "rpc error: code = FailedPrecondition desc = " + response.getCancelReason();
  }
}
