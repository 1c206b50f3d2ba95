package dev.keelson.agent.network.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** What clients get of the responses of an upstream server. */
class ForwardingTest {
  private final SampleUpstream upstream = new SampleUpstream(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
  private Instant now = Instant.EPOCH;
  private final Responder responder = new Responder(
      new Zone("cluster.local", InetAddress.getLoopbackAddress(), new ServiceRecords()),
      new Upstreams(() -> List.of(upstream.address()), () -> now, new Random(1)), new Random(1));

  ForwardingTest() throws IOException {}

  @AfterEach
  void close() {
    upstream.close();
  }

  private static Message query() throws IOException {
    return Message.newQuery(Record.newRecord(Name.fromString("example.test."), Type.A, DClass.IN));
  }

  /** Asks again, as clients do: a busy machine may need longer than the server waits for others. */
  private Message ask(Message query) throws IOException {
    while (true) {
      var asked = (Responder.ParseResult.Valid) responder.parse(query.toWire());
      var response = new Message(responder.answer(asked.question(), true));
      if (response.getRcode() != Rcode.SERVFAIL) {
        return response;
      }
    }
  }

  private static List<String> records(Message response) {
    return response.getSection(Section.ANSWER).stream()
        .map(record -> Type.string(record.getType()) + " " + record.getTTL()).toList();
  }

  @Test
  @Timeout(120)
  void a_server_that_hands_over_answers_the_queries_that_have_arrived() throws IOException {
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (var port = DatagramChannel.open().bind(loopback); var client = DatagramChannel.open().bind(loopback)) {
      int queries = 20;
      for (int i = 0; i < queries; i++) {
        client.send(ByteBuffer.wrap(query().toWire()), port.getLocalAddress());
      }
      DatagramServer.start(responder, port).drain(Duration.ofMinutes(1));
      assertFalse(port.isOpen());
      for (int i = 0; i < queries; i++) {
        var response = ByteBuffer.allocate(512);
        client.receive(response);
        assertEquals(query().getQuestion(), new Message(response.flip()).getQuestion());
      }
    }
  }

  @Test
  void cached_records_age_until_they_are_fetched_again() throws IOException {
    assertEquals(List.of("A 300"), records(ask(query())));
    now = Instant.ofEpochSecond(12);
    assertEquals(List.of("A 288"), records(ask(query())));
    now = Instant.ofEpochSecond(29);
    assertEquals(List.of("A 271"), records(ask(query())));
    now = Instant.ofEpochSecond(30);
    assertEquals(List.of("A 300"), records(ask(query())));
  }

  @Test
  void a_validating_client_gets_signatures_and_others_do_not() throws IOException {
    assertFalse(ask(query()).getHeader().getFlag(Flags.AD));
    var validating = query();
    validating.getHeader().setFlag(Flags.CD);
    validating.addRecord(new OPTRecord(1_232, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    var response = ask(validating);
    assertEquals(List.of("A 300", "RRSIG 300"), records(response));
    assertTrue(upstream.queries().getLast().getHeader().getFlag(Flags.CD));
    assertEquals("qr rd ra ad cd", response.getHeader().printFlags().strip());
    assertEquals(ExtendedFlags.DO, response.getOPT().getFlags());
    now = Instant.ofEpochSecond(1);
    assertEquals(List.of("A 299", "RRSIG 299"), records(ask(validating)));
    assertEquals(List.of("A 299"), records(ask(query())));
  }
}
