package dev.keelson.orchestrator.relay;

/** Where a request is forwarded: a backend, and the encoded path and query. */
public record Destination(Backend backend, String target) {
  /** Returns the URL as Go's client prints it in errors. */
  String url() {
    return (backend.secure() ? "https://" : "http://") + backend.authority() + target;
  }
}
