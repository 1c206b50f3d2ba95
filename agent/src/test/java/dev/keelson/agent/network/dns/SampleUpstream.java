package dev.keelson.agent.network.dns;

import dev.keelson.base.worker.Threads;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A validating resolver that has an address for every name, with a TTL of 300 s, and signatures on request. */
final class SampleUpstream implements AutoCloseable {
  private final DatagramSocket socket;
  private final List<Message> queries = new CopyOnWriteArrayList<>();

  SampleUpstream(DatagramSocket socket) {
    this.socket = socket;
    Threads.startPlatform("upstream", () -> {
      try {
        while (true) {
          answer();
        }
      } catch (IOException closed) {
        // The test is over.
      }
    });
  }

  private void answer() throws IOException {
    var packet = new DatagramPacket(new byte[512], 512);
    socket.receive(packet);
    var query = new Message(packet.getData());
    queries.add(query);
    var name = query.getQuestion().getName();
    var response = new Message(query.getHeader().getID());
    response.getHeader().setFlag(Flags.QR);
    response.getHeader().setFlag(Flags.AD);
    response.addRecord(query.getQuestion(), Section.QUESTION);
    response.addRecord(new ARecord(name, DClass.IN, 300, InetAddress.ofLiteral("192.0.2.1")), Section.ANSWER);
    if (Upstreams.Dnssec.of(query).wanted()) {
      response.addRecord(Record.fromString(name, Type.RRSIG, DClass.IN, 300,
          "A 13 2 300 20300101000000 20200101000000 1 test. AAAA", name), Section.ANSWER);
    }
    var wire = response.toWire();
    socket.send(new DatagramPacket(wire, wire.length, packet.getSocketAddress()));
  }

  InetSocketAddress address() {
    return (InetSocketAddress) socket.getLocalSocketAddress();
  }

  List<Message> queries() {
    return queries;
  }

  @Override
  public void close() {
    socket.close();
  }
}
