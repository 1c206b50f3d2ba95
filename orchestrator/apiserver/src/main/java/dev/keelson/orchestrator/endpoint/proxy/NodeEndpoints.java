package dev.keelson.orchestrator.endpoint.proxy;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.relay.Relay;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Forwards logs, exec, attach, port-forward and node proxy requests to the agent of a node. */
public final class NodeEndpoints {
  private static final List<String> LOG_OPTIONS =
      List.of("follow", "previous", "sinceSeconds", "sinceTime", "timestamps", "tailLines", "limitBytes", "stream");

  /** The API's names of streams, and the agent's. */
  private static final Map<String, String> STREAMS =
      Map.of("stdin", "input", "stdout", "output", "stderr", "error", "tty", "tty");

  private final NodeDestinations nodes;
  private final Relay relay;

  public NodeEndpoints(NodeDestinations nodes, Relay relay) {
    this.nodes = nodes;
    this.relay = relay;
  }

  /** Streams a container's log, which is empty while the pod is not scheduled. */
  public void log(ApiCall call, ServedVersion served) {
    var pod = pod(call, served);
    var container = ContainerChoice.of(pod, call.query().text("container"));
    if (pod.spec().nodeName().isEmpty()) {
      call.replyBytes(200, "text/plain", new byte[0]);
      return;
    }
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    LOG_OPTIONS.stream().filter(call.query()::has)
        .forEach(option -> query.add(option + "=" + encoded(call.query().text(option))));
    relay.stream(call, nodes.of(pod.spec().nodeName(), path("containerLogs", pod) + "/" + container + query));
  }

  public void exec(ApiCall call, ServedVersion served) {
    relayStreams(call, served, "exec");
  }

  public void attach(ApiCall call, ServedVersion served) {
    relayStreams(call, served, "attach");
  }

  private void relayStreams(ApiCall call, ServedVersion served, String action) {
    var pod = pod(call, served);
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    STREAMS.forEach((ours, theirs) -> {
      if (call.query().flag(ours)) {
        query.add(theirs + "=1");
      }
    });
    if (List.of("stdin", "stdout", "stderr").stream().noneMatch(call.query()::flag)) {
      throw Refusals.badRequest("you must specify at least 1 of stdin, stdout, stderr");
    }
    var container = ContainerChoice.of(pod, call.query().text("container"));
    call.http().query().getOrDefault("command", List.of()).forEach(word -> query.add("command=" + encoded(word)));
    relay.upgrade(call, nodes.of(host(pod), path(action, pod) + "/" + container + query));
  }

  public void portForward(ApiCall call, ServedVersion served) {
    var pod = pod(call, served);
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    call.http().query().getOrDefault("ports", List.of()).forEach(port -> query.add("port=" + encoded(port)));
    relay.upgrade(call, nodes.of(host(pod), path("portForward", pod) + query));
  }

  /** Forwards a request under a node's proxy to its agent, unless the name specifies another port. */
  public void proxy(ApiCall call, ServedVersion served) {
    relay.forward(call, nodes.proxied(ProxyName.parse(call.target().name()), ProxyTarget.of(call)));
  }

  private static Pod pod(ApiCall call, ServedVersion served) {
    return Pod.of(served.find(call.target().namespace(), call.target().name()));
  }

  private static String host(Pod pod) {
    if (pod.spec().nodeName().isEmpty()) {
      throw Refusals.badRequest("pod " + pod.name() + " does not have a host assigned");
    }
    return pod.spec().nodeName();
  }

  private static String path(String action, Pod pod) {
    return "/" + action + "/" + pod.namespace() + "/" + pod.name();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
