package dev.keelson.orchestrator.relay;

import dev.keelson.serving.http.client.DialException;
import java.time.Duration;

/** Opens connections to backends. */
public sealed interface Connector permits Dialer, ServerDialer {
  /**
   * Connects with the default timeout.
   *
   * @throws dev.keelson.orchestrator.status.Refusal if the address is not allowed
   */
  BackendConnection open(Backend backend) throws DialException;

  /** Connects within {@code limit}: a machine that is switched off does not respond at all. */
  BackendConnection open(Backend backend, Duration limit) throws DialException;
}
