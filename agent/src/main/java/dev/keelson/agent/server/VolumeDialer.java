package dev.keelson.agent.server;

import dev.keelson.agent.volume.job.PeerConnection;
import dev.keelson.base.GoDialer;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ClientRequest;
import dev.keelson.serving.http.client.Sockets;
import dev.keelson.serving.http.client.Strictness;
import dev.keelson.serving.http.tls.KeyStores;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** The client of the volume streams that {@link VolumeHandlers} serves on other nodes. */
public final class VolumeDialer {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int ERROR_BYTES_MAX = 1 << 10;

  private VolumeDialer() {}

  /** Sends the token only to an agent whose certificate one of these CAs has issued to the peer's node. */
  public static PeerConnection connect(Peer peer, String transfer, List<X509Certificate> authorities)
      throws IOException {
    var address = Sockets.authority(peer.address(), peer.port());
    var headers = new ArrayList<>(VolumeHandlers.UPGRADE);
    headers.add(new Header(VolumeHandlers.TOKEN_HEADER, peer.token()));
    var request =
        new ClientRequest("GET", "/" + VolumeHandlers.STREAM_ENDPOINT + "/" + transfer, address, headers, new byte[0]);
    Socket plain;
    try {
      plain = GoDialer.connect(peer.address(), peer.port(), TIMEOUT);
    } catch (IOException failed) {
      throw new IOException("cannot reach node " + peer.node() + " at " + address + " (" + failed.getMessage()
          + "); check that its agent runs, and that other nodes may connect to this port", failed);
    }
    try {
      return upgrade(plain, peer, request, authorities);
    } catch (IOException | GeneralSecurityException | InvalidNameException failed) {
      plain.close();
      throw new IOException("cannot send the volume to node " + peer.node() + ": " + failed.getMessage(), failed);
    }
  }

  private static PeerConnection upgrade(Socket plain, Peer peer, ClientRequest request,
      List<X509Certificate> authorities) throws IOException, GeneralSecurityException, InvalidNameException {
    var tls = SSLContext.getInstance("TLS");
    tls.init(null, new TrustManager[] {KeyStores.trusting(authorities)}, null);
    plain.setTcpNoDelay(true);
    // A node reports its own addresses, but cannot choose the subject of its certificate.
    var socket = Sockets.startTls(tls, plain, peer.address(), false, TIMEOUT);
    var subject = socket.getSession().getPeerPrincipal().getName();
    if (!new LdapName(subject).getRdns().contains(new Rdn("CN", "system:node:" + peer.node()))) {
      throw new IOException("the certificate at its address belongs to " + subject + "; correct its --node-ip");
    }
    // Closing the TLS socket would wait for a blocked write.
    var connection = new ClientConnection(plain, socket.getInputStream(), socket.getOutputStream());
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    var head = connection.send(request, Strictness.STRICT);
    if (!head.isUpgrade()) {
      throw new IOException(new String(connection.body(head).readNBytes(ERROR_BYTES_MAX), StandardCharsets.UTF_8));
    }
    socket.setSoTimeout(0);
    return new PeerConnection(connection.input(), connection.output(), connection::close);
  }
}
