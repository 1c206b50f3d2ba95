package dev.keelson.raft;

import java.net.SocketAddress;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Provides TLS for connections between members. Called on the replica's loop; must not block for long. */
public interface PeerTls {
  SSLEngine serverEngine();

  /** Creates the engine for an outgoing connection to the host and port of a member's URL. */
  SSLEngine clientEngine(String host, int port);

  /** A connection to this member has failed, possibly because of TLS. */
  void inboundFailed(@Nullable SocketAddress from, Throwable cause);

  /** A connection to another member has failed, possibly because of TLS. */
  void outboundFailed(String url, Throwable cause);
}
