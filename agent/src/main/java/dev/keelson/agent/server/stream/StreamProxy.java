package dev.keelson.agent.server.stream;

import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.serving.http.BlockingWebSocket;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.client.ResponseHead;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Connects a client to the streaming server of the runtime. Returns when the connection has ended. */
public final class StreamProxy {
  /** WebSockets whose channels can be closed one by one, so that standard input ends; no runtime supports them. */
  private static final String WITH_HALF_CLOSE = "v5.channel.k8s.io";

  /** The first protocol in which every process ends with a status, also a successful one. */
  private static final String WITH_STATUS = "v4.channel.k8s.io";
  /** SPDY inside of a WebSocket, for proxies that let nothing else pass. */
  private static final String TUNNELLED = "SPDY/3.1+portforward.k8s.io";

  /** Headers of the protocol upgrade; none that identify the client. */
  private static final List<String> FORWARDED_HEADERS = List.of("upgrade", "x-stream-protocol-version",
      "sec-websocket-key", "sec-websocket-version", "sec-websocket-protocol");

  private StreamProxy() {}

  /** The streams of a process that are connected to the client. */
  public record StreamOptions(boolean stdin, boolean stdout, boolean stderr, boolean tty) {}

  /** Rejects requests that do not ask for a protocol upgrade, because nothing else is possible. */
  public static void requireUpgrade(HttpCall call) {
    boolean wanted = call.headers("connection").stream()
        .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains("upgrade"));
    if (!wanted || !call.canUpgrade()) {
      throw Refusals.badRequest("Upgrade request required");
    }
  }

  /** Proxies an exec or attach. */
  public static void toProcess(HttpCall call, URI url, StreamOptions streams)
      throws IOException, InterruptedException {
    if (offers(call, WITH_HALF_CLOSE)) {
      translate(call, url, WITH_HALF_CLOSE, WITH_STATUS,
          (socket, runtime) -> new Channels(socket, runtime, streams).run());
    } else {
      passThrough(call, url, true);
    }
  }

  /** Proxies a port forwarding. */
  public static void toPorts(HttpCall call, URI url) throws IOException, InterruptedException {
    if (offers(call, TUNNELLED)) {
      translate(call, url, TUNNELLED, "portforward.k8s.io", MessageStream::run);
    } else {
      passThrough(call, url, false);
    }
  }

  private static boolean offers(HttpCall call, String protocol) {
    return BlockingWebSocket.isRequested(call) && call.headers("sec-websocket-protocol").stream()
        .flatMap(header -> Arrays.stream(header.split(",", -1))).anyMatch(one -> one.strip().equals(protocol));
  }

  private static void passThrough(HttpCall call, URI url, boolean toProcess) throws IOException, InterruptedException {
    var headers = new ArrayList<Header>();
    headers.add(new Header("Connection", "Upgrade"));
    FORWARDED_HEADERS.forEach(name -> call.headers(name).forEach(value -> headers.add(new Header(name, value))));
    try (var runtime = RuntimeConnection.open(url)) {
      var head = runtime.sendRequest(call.method(), headers);
      if (!head.isUpgrade()) {
        refuse(call, runtime, head);
      } else if (toProcess && head.first("x-stream-protocol-version").equals(WITH_STATUS)) {
        SpdyProcess.run(call.upgrade(head.headers()), runtime);
      } else {
        Pipe.run(call.upgrade(head.headers()), runtime);
      }
    }
  }

  private interface Translation {
    void run(BlockingWebSocket socket, RuntimeConnection runtime) throws IOException, InterruptedException;
  }

  private static void translate(
      HttpCall call, URI url, String clientProtocol, String runtimeProtocol, Translation translation)
      throws IOException, InterruptedException {
    try (var runtime = RuntimeConnection.open(url)) {
      var head = runtime.sendRequest("POST", upgradeHeaders(runtimeProtocol));
      if (!head.isUpgrade()) {
        refuse(call, runtime, head);
        return;
      }
      try (var socket = BlockingWebSocket.accept(call, List.of(new Header("Sec-WebSocket-Protocol", clientProtocol)))) {
        translation.run(socket, runtime);
      }
    }
  }

  /** Returns the headers that request a protocol over SPDY. */
  static List<Header> upgradeHeaders(String protocol) {
    return List.of(new Header("Connection", "Upgrade"), new Header("Upgrade", "SPDY/3.1"),
        new Header("X-Stream-Protocol-Version", protocol), new Header("Content-Length", "0"));
  }

  /** Passes the runtime's error response on to the client. */
  private static void refuse(HttpCall call, RuntimeConnection runtime, ResponseHead head) throws IOException {
    var headers = head.headers().stream()
        .filter(header -> header.name().toLowerCase(Locale.ROOT).startsWith("x-accepted-stream")).toList();
    call.respond(head.status(), head.first("content-type"), runtime.errorBody(head), headers);
  }
}
