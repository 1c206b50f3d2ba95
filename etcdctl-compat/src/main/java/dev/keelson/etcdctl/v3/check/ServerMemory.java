package dev.keelson.etcdctl.v3.check;

import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v2.http.Endpoint;
import dev.keelson.etcdctl.v2.http.HttpCaller;
import dev.keelson.etcdctl.v2.http.HttpException;
import dev.keelson.etcdctl.v2.http.HttpRequest;
import dev.keelson.etcdctl.v2.http.RequestTimeouts;
import dev.keelson.etcdctl.v3.session.Session;
import java.time.Duration;

/** Reads a server's memory usage from its metrics. */
final class ServerMemory {
  private static final String METRIC = "process_resident_memory_bytes";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final String endpoint;
  private final Session session;

  ServerMemory(String endpoint, Session session) {
    this.endpoint = endpoint;
    this.session = session;
  }

  /** Returns the resident memory. {@code when} is "before" or "after", for the error message. */
  double bytes(String when) {
    var out = session.terminal().out();
    var url = (endpoint.contains("://") ? endpoint : "http://" + endpoint) + "/metrics";
    try {
      var timeout = new RequestTimeouts(TIMEOUT, Deadline.after(TIMEOUT, session.terminal().time()));
      var response = new HttpCaller(session.tlsFiles()).call(Endpoint.parse(url), HttpRequest.get("/metrics"), timeout);
      var line = response.body().lines().filter(text -> text.startsWith(METRIC + " ")).findFirst();
      if (line.isPresent()) {
        return Double.parseDouble(line.get().substring(METRIC.length()).strip());
      }
      out.println("could not find: " + METRIC);
    } catch (HttpException failed) {
      out.println("fetch error: Get \"" + url + "\": " + failed.text());
    }
    out.println("FAIL: Could not read " + METRIC + " " + when + " the put operations.");
    throw Failure.silent(ExitCode.ERROR);
  }
}
