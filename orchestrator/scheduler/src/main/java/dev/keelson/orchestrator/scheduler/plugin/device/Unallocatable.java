package dev.keelson.orchestrator.scheduler.plugin.device;

/** A pod's claims cannot be allocated, for a reason other than a lack of devices. */
final class Unallocatable extends RuntimeException {
  private final String reason;

  Unallocatable(String reason) {
    super(reason, null, false, false);
    this.reason = reason;
  }

  String reason() {
    return reason;
  }
}
