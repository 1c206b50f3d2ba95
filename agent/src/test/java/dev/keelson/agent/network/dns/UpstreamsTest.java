package dev.keelson.agent.network.dns;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.sample.MemoryApi;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

class UpstreamsTest {
  private static final byte[] MARK = {1, 2, 3};

  /** Else a node whose first name server is down would wait for it with every name. */
  @Test
  void a_silent_name_server_is_not_asked_first_again() throws Exception {
    var anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var millis = new AtomicInteger();
    try (var silent = new DatagramSocket(anywhere);
        var other = SampleDns.start("outside.test", List.of(), new MemoryApi())) {
      var upstreams = new Upstreams(
          () -> List.of((InetSocketAddress) silent.getLocalSocketAddress(), other.server().address()),
          () -> Instant.EPOCH.plusMillis(millis.incrementAndGet()), new Random(1));
      int failed = 0;
      for (int type : new int[] {Type.TXT, Type.A, Type.AAAA, Type.MX}) {
        var question = Record.newRecord(Name.fromString("dns-version.outside.test."), type, DClass.IN);
        while (upstreams.forward(question, new Upstreams.Dnssec(false, false)).isEmpty()) {
          failed++; // a busy machine may need longer than a client waits
        }
      }
      silent.send(new DatagramPacket(MARK, MARK.length, silent.getLocalSocketAddress()));
      var packet = new DatagramPacket(new byte[512], 512);
      int asked = -1;
      do {
        packet.setLength(512);
        silent.receive(packet);
        asked++;
      } while (packet.getLength() != MARK.length);
      assertArrayEquals(MARK, Arrays.copyOf(packet.getData(), packet.getLength()));
      assertTrue(asked >= 1 && asked <= 1 + failed, "asked " + asked + " times");
    }
  }
}
