package dev.keelson.raft.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;
import dev.keelson.raft.PeerHttpHandler;
import dev.keelson.raft.ReservedPorts;
import dev.keelson.raft.traffic.PeerTraffic;
import dev.keelson.store.model.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LinkTest {
  private static final long CLUSTER = 0xc1;
  private static final long CALLER = 1;
  private static final long CALLED = 2;
  private static final int PAYLOAD_BYTES_MAX = 1 << 20;

  private final List<Throwable> faults = new ArrayList<>();
  private final NettyLoop loop = NettyLoop.start("link-test", faults::add);
  private final ReservedPorts ports = new ReservedPorts();
  private InetSocketAddress address = new InetSocketAddress(0);
  private PeerListener server = server(CLUSTER);
  private Links links = links(Duration.ofSeconds(20));

  @BeforeEach
  void open() throws IOException {
    address = ports.next();
    links = links(Duration.ofSeconds(20));
  }

  @AfterEach
  void close() {
    links.close();
    server.close();
    loop.close();
    ports.close();
    assertEquals(List.of(), faults);
  }

  @Test
  void answers_find_their_calls_whatever_order_they_come_in() throws Exception {
    List<CompletableFuture<Payload>> held = new ArrayList<>();
    server.on(Method.ASK, request -> {
      CompletableFuture<Payload> answer = new CompletableFuture<>();
      held.add(answer);
      if (held.size() == 3) {
        for (int i = 2; i >= 0; i--) {
          held.get(i).complete(Payload.of(new byte[] {(byte) i}));
        }
      }
      return answer;
    });
    server.open(List.of(address));
    List<CompletableFuture<byte[]>> calls = List.of(ask("a"), ask("b"), ask("c"));
    for (int i = 0; i < 3; i++) {
      assertArrayEquals(new byte[] {(byte) i}, calls.get(i).get());
    }
  }

  @Test
  void a_member_counts_as_disconnected_from_the_end_of_its_connection_until_its_next_request() throws Exception {
    var closed = new CompletableFuture<Void>();
    server.onDisconnect(() -> closed.complete(null));
    server.on(Method.ASK, request -> CompletableFuture.completedFuture(Payload.of(request)));
    server.open(List.of(address));
    ask("a").get();
    assertFalse(server.hasDisconnected(CALLER));
    links.close();
    closed.get();
    assertTrue(server.hasDisconnected(CALLER));
    links = links(Duration.ofSeconds(20));
    ask("b").get();
    assertFalse(server.hasDisconnected(CALLER));
  }

  @Test
  void requests_are_heard_in_the_order_in_which_they_were_made() throws Exception {
    List<Integer> received = new ArrayList<>();
    server.on(Method.FORWARD, request -> {
      received.add(ByteBuffer.wrap(request).getInt());
      return CompletableFuture.completedFuture(Payload.of(new byte[0]));
    });
    server.open(List.of(address));
    List<CompletableFuture<byte[]>> calls = new ArrayList<>();
    List<Integer> made = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      made.add(i);
      calls.add(links.call(CALLED, Method.FORWARD, ByteBuffer.allocate(Integer.BYTES).putInt(i).array()));
    }
    for (CompletableFuture<byte[]> call : calls) {
      call.get();
    }
    assertEquals(made, received);
  }

  @Test
  void a_no_comes_with_its_reason() throws Exception {
    server.on(Method.ASK, _ -> CompletableFuture.failedFuture(new IllegalStateException("not today")));
    server.open(List.of(address));
    assertEquals("not today", failure(ask("?")).getMessage());
    assertEquals("no handler for READ_INDEX",
        failure(links.call(CALLED, Method.READ_INDEX, new byte[0])).getMessage());
  }

  @Test
  void a_member_that_is_down_is_found_again_when_it_is_back() throws Exception {
    failure(ask("nobody listens"));
    assertTrue(links.to(CALLED).isDown());
    echo();
    onLoop(links::reconnect);
    assertArrayEquals("hello".getBytes(UTF_8), ask("hello").get());
    assertFalse(links.to(CALLED).isDown());
    server.close();
    server = server(CLUSTER);
    failure(ask("gone"));
    echo();
    onLoop(links::reconnect);
    assertArrayEquals("again".getBytes(UTF_8), ask("again").get());
  }

  @Test
  void a_silent_connection_is_replaced_when_the_name_has_a_new_address() throws Exception {
    var old = InetAddress.ofLiteral("127.0.0.2");
    var current = new AtomicReference<>(old);
    links = new Links(loop, SystemTime.CLOCK, CLUSTER, CALLER,
        Map.of(CALLED, List.of("http://member_2.test:" + address.getPort())),
        new Dialer(loop, PAYLOAD_BYTES_MAX, Optional.empty(), _ -> new InetAddress[] {current.get()}),
        Duration.ofSeconds(20));
    try (var silent = new ServerSocket(address.getPort(), 1, old)) {
      CompletableFuture<byte[]> lost = ask("anybody?");
      try (var _ = silent.accept()) {
        echo();
        current.set(address.getAddress());
        while (!lost.isDone()) {
          onLoop(_ -> links.expireOverdue());
        }
        assertEquals("its host name resolves to a new address", requireNonNull(failure(lost).getCause()).getMessage());
        assertArrayEquals("hello".getBytes(UTF_8), ask("hello").get());
      }
    }
  }

  @Test
  void a_slow_name_server_does_not_stop_the_loop() throws Exception {
    var resolved = new CompletableFuture<InetAddress[]>();
    links = new Links(loop, SystemTime.CLOCK, CLUSTER, CALLER,
        Map.of(CALLED, List.of("http://member.test:" + address.getPort())),
        new Dialer(loop, PAYLOAD_BYTES_MAX, Optional.empty(), _ -> resolved.join()), Duration.ofSeconds(20));
    echo();
    CompletableFuture<byte[]> answer = ask("hello");
    onLoop(_ -> resolved.complete(new InetAddress[] {address.getAddress()}));
    assertArrayEquals("hello".getBytes(UTF_8), answer.get());
  }

  @Test
  void a_malformed_url_only_makes_its_member_unreachable() throws Exception {
    for (String url : List.of("http://a b:1/x", "http://127.0.0.1:99999", "http://:", "unix://")) {
      onLoop(called -> links.setUrls(Map.of(called, List.of(url))));
      onLoop(links::reconnect);
      assertTrue(failure(ask("anybody?")) instanceof IOException, url);
    }
  }

  @Test
  void a_member_that_raft_names_is_reached_as_soon_as_somebody_says_where_it_is() throws Exception {
    Links blank = new Links(loop, SystemTime.CLOCK, CLUSTER, CALLER, Map.of(),
        new Dialer(loop, PAYLOAD_BYTES_MAX, Optional.empty()), Duration.ofSeconds(20));
    Link link = blank.toOrCreate(CALLED);
    failure(blank.call(CALLED, Method.ASK, new byte[1]));
    assertTrue(link.isDown());
    echo();
    onLoop(called -> blank.setUrls(Map.of(called, List.of("http://127.0.0.1:" + address.getPort()))));
    onLoop(blank::reconnect);
    assertArrayEquals(new byte[1], blank.call(CALLED, Method.ASK, new byte[1]).get());
    blank.close();
  }

  @Test
  void what_is_not_answered_in_time_fails_alone() throws Exception {
    links = links(Duration.ofMillis(1));
    server.on(Method.ASK, _ -> new CompletableFuture<>());
    server.on(Method.READ_INDEX, request -> CompletableFuture.completedFuture(Payload.of(request)));
    server.open(List.of(address));
    CompletableFuture<byte[]> late = ask("?");
    while (!late.isDone()) {
      onLoop(_ -> links.expireOverdue());
    }
    assertTrue(failure(late) instanceof TimeoutException, () -> failure(late).toString());
    assertFalse(links.to(CALLED).isDown());
  }

  @Test
  void a_connection_that_leaves_a_request_unanswered_is_given_up_with_all_its_calls() throws Exception {
    server.on(Method.APPEND, _ -> new CompletableFuture<>());
    server.on(Method.ASK, _ -> new CompletableFuture<>());
    server.on(Method.READ_INDEX, request -> CompletableFuture.completedFuture(Payload.of(request)));
    server.open(List.of(address));
    links.call(CALLED, Method.READ_INDEX, new byte[0]).get();
    CompletableFuture<byte[]> other = ask("?");
    CompletableFuture<byte[]> late =
        links.to(CALLED).callOrDisconnect(Method.APPEND, Payload.of(new byte[0]), Duration.ofMillis(1));
    while (!late.isDone()) {
      onLoop(_ -> links.expireOverdue());
    }
    failure(other);
    server.close();
    server = server(CLUSTER);
    echo();
    assertArrayEquals("new".getBytes(UTF_8), ask("new").get());
  }

  @Test
  void a_connection_on_which_nobody_answers_a_probe_is_given_up() throws Exception {
    AtomicLong now = new AtomicLong();
    links = links(Duration.ofDays(1), now::get);
    server.on(Method.PROBE, _ -> new CompletableFuture<>());
    server.on(Method.ASK, _ -> new CompletableFuture<>());
    server.open(List.of(address));
    CompletableFuture<byte[]> vote = ask("?");
    CompletableFuture<Void> probe = links.probe(CALLED);
    onLoop(_ -> { }); // both are on their way
    now.addAndGet(Duration.ofMinutes(1).toNanos());
    onLoop(_ -> links.expireOverdue());
    assertThrows(ExecutionException.class, () -> probe.get(30, TimeUnit.SECONDS));
    failure(vote);
  }

  @Test
  void what_comes_late_on_a_connection_that_its_caller_gave_up_is_not_done() throws Exception {
    List<String> done = new ArrayList<>();
    server.on(Method.FORWARD, request -> {
      done.add(new String(request, UTF_8));
      return CompletableFuture.completedFuture(Payload.of(request));
    });
    server.open(List.of(address));
    try (Socket first = new Socket(address.getAddress(), address.getPort());
        Socket second = new Socket(address.getAddress(), address.getPort())) {
      say(first, Frame.encode(UnpooledByteBufAllocator.DEFAULT, Frame.Kind.HELLO, 0,
          Payload.of(new Hello(CLUSTER, CALLER, CALLED).toBytes())));
      forward(first, "one");
      assertNotEquals(-1, first.getInputStream().read());
      say(second, Frame.encode(UnpooledByteBufAllocator.DEFAULT, Frame.Kind.HELLO, 0,
          Payload.of(new Hello(CLUSTER, CALLER, CALLED).toBytes())));
      forward(second, "one again");
      assertNotEquals(-1, second.getInputStream().read());
      forward(first, "late");
      first.setSoTimeout(30_000);
      first.getInputStream().readAllBytes(); // until it is closed
    }
    assertEquals(List.of("one", "one again"), done);
  }

  @Test
  void a_member_of_another_cluster_is_refused() throws Exception {
    server = server(0xdead);
    echo();
    failure(ask("?"));
  }

  @Test
  void a_browser_is_shown_a_page() throws Exception {
    server.setHttpHandler((method, path) -> CompletableFuture.completedFuture(
        new PeerHttpHandler.Response("200 OK", Map.of("Content-Type", "text/plain"), Bytes.utf8(method + " " + path))));
    echo();
    try (Socket browser = new Socket(address.getAddress(), address.getPort())) {
      browser.getOutputStream().write("GET /members?x=1 HTTP/1.1\r\nHost: here\r\n\r\n".getBytes(UTF_8));
      assertEquals("HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 12\r\nConnection: close\r\n\r\n"
          + "GET /members", new String(browser.getInputStream().readAllBytes(), UTF_8));
    }
  }

  @Test
  void a_member_that_was_removed_is_told_so() throws Exception {
    CompletableFuture<Void> reported = new CompletableFuture<>();
    links.whenRemoved(() -> reported.complete(null));
    echo();
    ask("as a member").get();
    server.setRemoved(Set.of(CALLER));
    failure(ask("as a stranger"));
    reported.get();
  }

  @Test
  void a_stranger_is_shown_out() throws Exception {
    echo();
    for (byte[] garbage : List.of("whatever this is\r\n\r\n".getBytes(UTF_8), new byte[64], new byte[] {22, 3, 1},
        ByteBuffer.allocate(4 + 9 + 32).putInt(9 + 32).array())) {
      try (Socket stranger = new Socket(address.getAddress(), address.getPort())) {
        stranger.getOutputStream().write(garbage);
        stranger.shutdownOutput();
        assertEquals(-1, stranger.getInputStream().read());
      }
    }
    assertArrayEquals("still here".getBytes(UTF_8), ask("still here").get());
  }

  @Test
  void parts_come_no_faster_than_they_are_taken() throws Exception {
    int count = 200;
    AtomicInteger sent = new AtomicInteger();
    server.onParts(Method.CHECKPOINT, (_, sink) -> Thread.ofVirtual().start(() -> {
      try {
        for (int i = 0; i < count; i++) {
          sink.put(new byte[PAYLOAD_BYTES_MAX / 4]);
          sent.incrementAndGet();
        }
        sink.end();
      } catch (IOException | InterruptedException lost) {
        sink.fail(lost.toString());
      }
    }));
    server.open(List.of(address));
    Iterator<byte[]> parts = links.openStream(CALLED, Method.CHECKPOINT, new byte[0]);
    int taken = 0;
    while (parts.hasNext()) {
      assertEquals(PAYLOAD_BYTES_MAX / 4, parts.next().length);
      taken++;
      assertTrue(sent.get() - taken < count / 2, "sent " + sent + ", taken " + taken);
    }
    assertEquals(count, taken);
  }

  @Test
  void parts_that_break_off_end_in_a_failure() throws Exception {
    server.onParts(Method.CHECKPOINT, (_, sink) -> sink.fail("another checkpoint is being sent"));
    server.open(List.of(address));
    Iterator<byte[]> parts = links.openStream(CALLED, Method.CHECKPOINT, new byte[0]);
    UncheckedIOException refused = assertThrows(UncheckedIOException.class, parts::hasNext);
    assertTrue(refused.toString().contains("another checkpoint is being sent"), refused.toString());
  }

  @Test
  void parts_that_cease_to_come_end_in_a_failure() throws Exception {
    server.onParts(Method.CHECKPOINT, (_, _) -> { });
    server.open(List.of(address));
    try (Parts parts = PartStream.open(new Hello(CLUSTER, CALLER, CALLED), Method.CHECKPOINT, new byte[0],
        PeerUrl.parse("http://127.0.0.1:" + address.getPort()).orElseThrow(),
        new Dialer(loop, PAYLOAD_BYTES_MAX, Optional.empty()), Duration.ofMillis(1))) {
      UncheckedIOException lost = assertThrows(UncheckedIOException.class, parts::hasNext);
      assertTrue(lost.toString().contains("no data received"), lost.toString());
    }
  }

  private void echo() throws IOException {
    server.on(Method.ASK, request -> CompletableFuture.completedFuture(Payload.of(request)));
    server.open(List.of(address));
  }

  private CompletableFuture<byte[]> ask(String question) {
    return links.call(CALLED, Method.ASK, question.getBytes(UTF_8));
  }

  private static Throwable failure(CompletableFuture<byte[]> call) {
    return Objects.requireNonNull(
        assertThrows(ExecutionException.class, () -> call.get(30, TimeUnit.SECONDS)).getCause());
  }

  private void onLoop(LongConsumer task) throws Exception {
    CompletableFuture<Void> done = new CompletableFuture<>();
    loop.post(() -> {
      task.accept(CALLED);
      done.complete(null);
    });
    done.get();
  }

  private static void forward(Socket to, String chunk) throws IOException {
    say(to, Frame.request(UnpooledByteBufAllocator.DEFAULT, 1, Method.FORWARD, Payload.of(chunk.getBytes(UTF_8))));
  }

  private static void say(Socket to, ByteBuf frame) throws IOException {
    to.getOutputStream().write(ByteBufUtil.getBytes(frame));
    frame.release();
  }

  private PeerListener server(long cluster) {
    return new PeerListener(
        loop, cluster, CALLED, PAYLOAD_BYTES_MAX, PeerListener.Admission.ALL, new PeerTraffic(() -> 0));
  }

  private Links links(Duration callTimeout) {
    return links(callTimeout, SystemTime.CLOCK);
  }

  private Links links(Duration callTimeout, Time time) {
    return new Links(loop, time, CLUSTER, CALLER,
        Map.of(CALLED, List.of("http://127.0.0.1:" + address.getPort())),
        new Dialer(loop, PAYLOAD_BYTES_MAX, Optional.empty()), callTimeout);
  }
}
