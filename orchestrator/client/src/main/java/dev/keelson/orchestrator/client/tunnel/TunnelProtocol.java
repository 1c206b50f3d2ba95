package dev.keelson.orchestrator.client.tunnel;

import dev.keelson.serving.http.Header;
import java.time.Duration;
import java.util.List;

/**
 * The constants of the tunnel protocol. An agent keeps a control connection to each server, and opens a stream whenever
 * the server requests one. Both begin as a GET request with the parameter {@code node} and an HTTP/1.1 upgrade. A
 * control message is one byte, and unknown ones are ignored. No message contains an address: a stream always leads to
 * the agent's own port.
 */
public final class TunnelProtocol {
  public static final String CONTROL_PATH = "/keelson/v1/tunnel/control";
  public static final String STREAM_PATH = "/keelson/v1/tunnel/stream";
  public static final String NAME = "keelson-tunnel";
  public static final List<Header> UPGRADE = List.of(new Header("Connection", "Upgrade"), new Header("Upgrade", NAME));

  /** Sent by the server, and echoed by the agent. */
  public static final int PING = 0;

  /** The server requests one stream. */
  public static final int OPEN = 1;

  /** Often enough to keep a NAT mapping. */
  public static final Duration PING_INTERVAL = Duration.ofSeconds(20);

  private TunnelProtocol() {}
}
