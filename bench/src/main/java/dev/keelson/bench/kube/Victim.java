package dev.keelson.bench.kube;

import dev.keelson.base.time.Time;
import dev.keelson.bench.peer.ApiServers;
import dev.keelson.bench.wire.HttpListener;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A client whose latency is measured during a flood. The main thread sends one request at a time on a persistent
 * connection, and the connection's event loop returns the response through a queue.
 */
final class Victim implements HttpListener {
  private static final Pattern VERSION = Pattern.compile("\"resourceVersion\":\"(\\d+)\"");
  private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
  private static final int RESPONSE_TIMEOUT_SECONDS = 60;

  private final String name;
  private final Function<String, byte[]> request;
  private final Time time;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  /** Owned by the connection's loop. */
  private final StringBuilder body = new StringBuilder();
  private Consumer<byte[]> wire = _ -> { };
  private boolean connected;
  private String version = "";

  /** The connection is open (status 200), has a response, or is broken (status 0). */
  private record Event(int status, String text, long nanos, Consumer<byte[]> wire) {}

  /** @param request gets the resourceVersion of the last response, which is empty at first */
  private Victim(String name, Function<String, byte[]> request, Time time) {
    this.name = name;
    this.request = request;
    this.time = time;
  }

  static Victim heartbeat(Time time) {
    return new Victim("node heartbeat", version -> renewal(ApiServers.NODE, "kube-node-lease", version), time);
  }

  static Victim leaderElection(Time time) {
    return new Victim("leader election", version -> renewal(ApiServers.SCHEDULER, "kube-system", version), time);
  }

  static Victim kubectlGet(Time time) {
    return new Victim("kubectl get", _ -> Request.get(ApiServers.READER, Scripts.CONFIG_MAPS + "?limit=500", TABLE),
        time);
  }

  /** Each renewal has another time, or it would not be written. */
  private static byte[] renewal(String token, String namespace, String version) {
    var now = Instant.ofEpochSecond(version.isEmpty() ? 0 : Long.parseLong(version)).toString();
    var lease = """
        {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"bench","resourceVersion":"%s"},
        "spec":{"holderIdentity":"bench","leaseDurationSeconds":40,"renewTime":"%s"}}"""
        .formatted(version, now.replace("Z", ".000000Z"));
    var leases = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
    return version.isEmpty() ? Request.post(token, leases, lease) : Request.put(token, leases + "/bench", lease);
  }

  String name() {
    return name;
  }

  /** Sends a request, and returns the nanoseconds until its response was complete. */
  long timeRequest() throws IOException, InterruptedException {
    if (!connected) {
      wire = next().wire();
      connected = true;
    }
    var bytes = request.apply(version);
    long sent = time.monotonicNanos();
    wire.accept(bytes);
    var response = next();
    var found = VERSION.matcher(response.text());
    version = found.find() ? found.group(1) : "";
    return response.nanos() - sent;
  }

  private Event next() throws IOException, InterruptedException {
    var event = events.poll(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (event == null) {
      throw new IOException(name + ": no response after " + RESPONSE_TIMEOUT_SECONDS + " s");
    }
    if (event.status() / 100 != 2) {
      throw new IOException(name + ": " + event.text());
    }
    return event;
  }

  @Override
  public void onConnected(Consumer<byte[]> to) {
    events.add(new Event(200, "", 0, to));
  }

  @Override
  public void onChunk(ByteBuf content) {
    body.append(content.toString(StandardCharsets.UTF_8));
  }

  @Override
  public void onResponse(int status, int bodyBytes, Consumer<byte[]> to) {
    events.add(new Event(status, body.toString(), time.monotonicNanos(), to));
    body.setLength(0);
  }

  @Override
  public void onFailure(String why) {
    events.add(new Event(0, why, 0, _ -> { }));
  }
}
