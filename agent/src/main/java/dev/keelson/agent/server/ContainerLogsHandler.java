package dev.keelson.agent.server;

import dev.keelson.agent.server.NodePods.NodePod;
import dev.keelson.agent.server.NodePods.PodContainer;
import dev.keelson.agent.server.log.LogOptions;
import dev.keelson.agent.server.log.LogReader;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.serving.http.BlockingResponseStream;
import dev.keelson.serving.http.HttpCall;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Serves {@code /containerLogs/NAMESPACE/POD/CONTAINER}, with kubelet's error messages. */
final class ContainerLogsHandler {
  private final NodePods nodePods;
  private final InstantSource clock;

  ContainerLogsHandler(NodePods nodePods, InstantSource clock) {
    this.nodePods = nodePods;
    this.clock = clock;
  }

  void handleRequest(HttpCall call, Route route) {
    var options = LogOptions.of(call.query(), clock.instant());
    var containerReference = ContainerReference.of(nodePods, route);
    var path = options.previous() ? previous(containerReference) : current(containerReference);
    try (var log = LogReader.open(path, options)) {
      send(call, log, containerReference, options);
    } catch (IOException gone) {
      throw Refusals.badRequest("the log of container \"%s\" in pod \"%s\" cannot be read: %s"
          .formatted(containerReference.container(), containerReference.pod().name(), gone));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(HttpCall call, LogReader log, ContainerReference containerReference, LogOptions options)
      throws IOException, InterruptedException {
    var sink = new ResponseSink(call);
    try {
      log.read(sink, () -> !options.previous() && isRunning(containerReference));
    } catch (IOException | InterruptedException | RuntimeException failure) {
      sink.stream.abort(); // A normal end would make the truncated log look complete.
      throw failure;
    }
    sink.stream.end();
  }

  private boolean isRunning(ContainerReference original) {
    var id = original.newest().map(PodContainer::id).orElse("");
    var pod = original.pod();
    return nodePods.pod(pod.namespace(), pod.name())
        .filter(now -> now.pod().uid().equals(pod.uid()))
        .map(NodePod::containers).map(containers -> containers.get(original.container()))
        .map(now -> now.id().equals(id) && now.running())
        .orElseGet(() -> nodePods.isRunning(id)); // A force-deleted pod writes until it has stopped.
  }

  private static Path current(ContainerReference containerReference) {
    return containerReference.newest().map(PodContainer::log).orElseThrow(() -> waiting(containerReference));
  }

  /** While a container waits to be started again, the newest one is the previous one. */
  private static Path previous(ContainerReference containerReference) {
    var status = containerReference.status();
    var newest = containerReference.newest();
    var path = status.state().hasWaiting() && status.lastState().hasTerminated()
        ? newest.filter(one -> !one.running()).map(PodContainer::log)
        : newest.flatMap(PodContainer::previousLog);
    return path.orElseThrow(() -> Refusals.badRequest("previous terminated container \"%s\" in pod \"%s\" not found"
        .formatted(containerReference.container(), containerReference.pod().name())));
  }

  private static Refusal waiting(ContainerReference containerReference) {
    var status = containerReference.status();
    boolean rejected = !status.isPresent() && containerReference.pod().status().phase() == PodPhase.FAILED;
    if (rejected || status.state().hasTerminated()) {
      return Refusals.badRequest("container \"%s\" in pod \"%s\" is %s".formatted(
          containerReference.container(), containerReference.pod().name(), rejected ? "not available" : "terminated"));
    }
    var waiting = status.state().waiting();
    var reason = waiting.hasReason() ? waiting.reason() : "ContainerCreating";
    var why = switch (reason) {
      case "ErrImagePull" -> "image can't be pulled";
      case "ImagePullBackOff" -> "trying and failing to pull image";
      default -> reason;
    };
    return Refusals.badRequest("container \"%s\" in pod \"%s\" is waiting to start: %s"
        .formatted(containerReference.container(), containerReference.pod().name(), why));
  }

  /** Streams the log to the client. */
  private static final class ResponseSink implements LogReader.Listener {
    private final BlockingResponseStream stream;
    private final CountDownLatch gone = new CountDownLatch(1);

    ResponseSink(HttpCall call) {
      this.stream = new BlockingResponseStream(call.begin(200, "text/plain", List.of()));
      stream.onDisconnect(gone::countDown);
    }

    @Override
    public void take(byte[] chunk) throws InterruptedException {
      stream.write(chunk);
    }

    @Override
    public boolean staysConnected(Duration pause) throws InterruptedException {
      return !gone.await(pause.toMillis(), TimeUnit.MILLISECONDS);
    }
  }
}
