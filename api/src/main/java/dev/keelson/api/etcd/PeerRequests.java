package dev.keelson.api.etcd;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.raft.wire.PeerHttpClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Calls the {@linkplain MemberReports#serve peer endpoints} of other members. Uses the local member's peer certificate,
 * even if that member is not running.
 */
public record PeerRequests(Settings settings) {
  /** Returns the response body, or empty if the member does not serve the path. Blocks. */
  public Optional<String> post(String peerUrl, String path, Duration timeout) throws IOException {
    var response = PeerHttpClient.post(peerUrl, path, SecurePorts.open(settings).peers().map(tls -> tls), timeout)
        .split("\r\n\r\n", 2);
    if (response.length < 2) {
      throw new IOException("the connection was closed");
    }
    return Optional.of(response[1]).filter(_ -> response[0].startsWith("HTTP/1.1 200 "));
  }
}
