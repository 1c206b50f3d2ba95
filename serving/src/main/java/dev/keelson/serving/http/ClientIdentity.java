package dev.keelson.serving.http;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The address and certificates of a client.
 *
 * @param address loopback for clients of a unix socket, which have none
 * @param certificates the client's chain, leaf first; empty without TLS or if it sent none
 * @param socket empty without a TCP connection
 */
public record ClientIdentity(
    InetSocketAddress address, boolean secure, List<X509Certificate> certificates, Optional<AcceptedSocket> socket) {
  private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  /** Call this after the first bytes of a request have arrived, when the TLS handshake is complete. */
  public static ClientIdentity of(Channel channel) {
    var address = channel.remoteAddress() instanceof InetSocketAddress tcp ? tcp : LOOPBACK;
    var tls = channel.pipeline().get(SslHandler.class);
    return tls == null
        ? new ClientIdentity(address, false, List.of(), AcceptedSocket.of(channel))
        : new ClientIdentity(address, true, certificates(tls.engine().getSession()), AcceptedSocket.of(channel));
  }

  private static List<X509Certificate> certificates(SSLSession session) {
    try {
      return Arrays.stream(session.getPeerCertificates()).map(X509Certificate.class::cast).toList();
    } catch (SSLPeerUnverifiedException _) {
      return List.of();
    }
  }
}
