package dev.keelson.agent.network.dns;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Tests whether cluster DNS answers, with a name that depends neither on the API server nor on upstream servers. */
public final class DnsProbe {
  private static final int RESPONSE_BYTES_MAX = 512;

  private DnsProbe() {}

  /** Sends one query, and throws unless cluster DNS responds in time. */
  public static void query(DatagramSocket socket, InetSocketAddress server, String domain, Duration timeout)
      throws IOException {
    var wire = queryBytes(domain);
    socket.connect(server);
    socket.setSoTimeout((int) timeout.toMillis());
    socket.send(new DatagramPacket(wire, wire.length));
    var packet = new DatagramPacket(new byte[RESPONSE_BYTES_MAX], RESPONSE_BYTES_MAX);
    socket.receive(packet);
    var response = new Message(packet.getData());
    if (response.getRcode() != Rcode.NOERROR) {
      throw new IOException("another DNS server has answered " + Rcode.string(response.getRcode()));
    }
  }

  static byte[] queryBytes(String domain) throws IOException {
    var query = new Message(1);
    query.addRecord(Record.newRecord(Name.fromString("dns-version." + domain, Name.root), Type.TXT, DClass.IN),
        Section.QUESTION);
    return query.toWire();
  }
}
