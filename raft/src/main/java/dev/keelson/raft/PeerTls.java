package dev.keelson.raft;

import java.net.SocketAddress;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Provides TLS for connections between members. Called on the replica's loop; must not block for long. */
public interface PeerTls {
  /** For clients of this member. */
  SSLEngine visitor();

  /** For a connection to another member, at an address as its URL has it. */
  SSLEngine caller(String host, int port);

  /** A connection to this member has failed, possibly because of TLS. */
  void visitFailed(@Nullable SocketAddress from, Throwable cause);

  /** A connection to another member has failed, possibly because of TLS. */
  void callFailed(String url, Throwable cause);
}
