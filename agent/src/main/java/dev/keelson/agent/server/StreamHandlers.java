package dev.keelson.agent.server;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.server.NodePods.PodContainer;
import dev.keelson.agent.server.stream.Command;
import dev.keelson.agent.server.stream.StreamProxy;
import dev.keelson.agent.server.stream.StreamProxy.StreamOptions;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.meta.v1.Status;
import dev.keelson.serving.http.HttpCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Serves {@code /exec}, {@code /attach} and {@code /portForward} through the runtime's streaming server. */
final class StreamHandlers {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int PORT_MAX = 65_535;

  private final NodePods nodePods;
  private final Streams streams;
  private final Attachment attachment;

  StreamHandlers(NodePods nodePods, Streams streams, InstantSource clock) {
    this.nodePods = nodePods;
    this.streams = streams;
    this.attachment = new Attachment(streams, clock);
  }

  /** Proxies a stream, and returns when it is closed. */
  private interface StreamHandler {
    void proxy() throws IOException, InterruptedException;
  }

  void exec(HttpCall call, Route route) {
    var ends = ends(call, flag(call, "tty"));
    var command = call.query().getOrDefault("command", List.of());
    if (command.isEmpty()) {
      throw Refusals.badRequest("you must specify a command");
    }
    var id = running(ContainerReference.of(nodePods, route)).id();
    proxy(call, () -> StreamProxy.toProcess(call,
        streams.exec(id, command, ends.stdin(), ends.stdout(), ends.stderr(), ends.tty()), ends));
  }

  /** Runs {@code cmd}, split at spaces as in kubelet, and responds with its output. */
  void run(HttpCall call, Route route) {
    var command = List.of(call.query().getOrDefault("cmd", List.of("")).getFirst().split(" ", -1));
    var id = running(ContainerReference.of(nodePods, route)).id();
    try {
      var result = Command.run(streams.exec(id, command, false, true, true, false));
      var status = Status.of(JSON.readTree(result.status()));
      boolean succeeded = status.status().equals("Success");
      var text = succeeded ? result.output() : result.output() + status.message();
      call.respond(succeeded ? 200 : 500, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException refused) {
      throw new Refusal(Reason.UNKNOWN, String.valueOf(refused.getMessage()));
    }
  }

  /** The container's spec decides whether there is a terminal, not the request. */
  void attach(HttpCall call, Route route) {
    var containerReference = ContainerReference.of(nodePods, route);
    var container = running(containerReference);
    var ends = ends(call, container.tty());
    proxy(call, () -> StreamProxy.toProcess(call, attachment.open(containerReference, container, ends), ends));
  }

  void portForward(HttpCall call, Route route) {
    var parts = route.rest();
    if (parts.size() < 2 || parts.size() > 3) {
      throw Refusals.badRequest("the path must be /portForward/NAMESPACE/POD");
    }
    var sandbox = ContainerReference.pod(nodePods, parts.getFirst(), parts.get(1),
        parts.size() == 3 ? parts.get(2) : "").sandboxId();
    if (sandbox.isEmpty()) {
      throw new Refusal(Reason.UNKNOWN, "pod \"%s\" is not running".formatted(parts.get(1)));
    }
    var ports = ports(call);
    proxy(call, () -> StreamProxy.toPorts(call, streams.portForward(sandbox, ports)));
  }

  private static void proxy(HttpCall call, StreamHandler handler) {
    StreamProxy.requireUpgrade(call);
    try {
      handler.proxy();
    } catch (IOException refused) {
      throw new Refusal(Reason.UNKNOWN, String.valueOf(refused.getMessage()));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static PodContainer running(ContainerReference containerReference) {
    return containerReference.newest().filter(PodContainer::running).orElseThrow(
        () -> new Refusal(Reason.UNKNOWN, "container not found (\"" + containerReference.container() + "\")"));
  }

  /** Reads which streams the client wants. A terminal has no separate stderr. */
  private static StreamOptions ends(HttpCall call, boolean tty) {
    var ends = new StreamOptions(flag(call, "input"), flag(call, "output"), flag(call, "error") && !tty, tty);
    if (!ends.stdin() && !ends.stdout() && !ends.stderr()) {
      throw Refusals.badRequest("you must specify at least 1 of stdin, stdout, stderr");
    }
    return ends;
  }

  private static boolean flag(HttpCall call, String name) {
    return List.of("1", "true").contains(call.query().getOrDefault(name, List.of("")).getFirst());
  }

  private static List<Integer> ports(HttpCall call) {
    var ports = new ArrayList<Integer>();
    for (var text : call.query().getOrDefault("port", List.of())) {
      for (var port : text.split(",", -1)) {
        if (!port.matches("\\d{1,5}") || Integer.parseInt(port) < 1 || Integer.parseInt(port) > PORT_MAX) {
          throw Refusals.badRequest("\"" + port + "\" is not a valid port: use a number from 1 to " + PORT_MAX);
        }
        ports.add(Integer.parseInt(port));
      }
    }
    return ports;
  }
}
