package dev.keelson.acceptance.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Crowds of strangers at the port for etcd's clients: it stays below its memory, and others are served meanwhile. */
@Tag("store")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CrowdIT {
  private static final int OPEN_FILES_MAX = 1_024;
  /** The heap's default limit, that of direct memory, and room for code, stacks and the store. */
  private static final long RESIDENT_KIB_MAX = 600 << 10;
  private static final int PATIENCE_MILLIS = 60_000;
  private static final String HEALTH = "GET /health HTTP/1.1\r\nHost: h\r\n\r\n";

  private final List<Socket> crowd = new ArrayList<>();
  private Cluster cluster;
  private Member member;

  @BeforeAll
  void start(@TempDir Path home) throws IOException {
    var program = home.resolve("etcd");
    Files.writeString(program, "#!/bin/bash\nulimit -n " + OPEN_FILES_MAX + "\nexec " + Program.ours().executable()
        + " \"$@\"\n");
    assertTrue(program.toFile().setExecutable(true));
    cluster = Cluster.start(new Program("keelson", program, Map.of()), 1);
    member = cluster.member(0);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @AfterEach
  void others_are_served_and_memory_is_bounded() throws IOException {
    try (var other = connect()) {
      var health = ask(other, HEALTH);
      assertTrue(health.startsWith("HTTP/1.1 200 "), () -> "\"" + health + "\" meanwhile\n" + member.log());
    }
    long resident = Files.readAllLines(Path.of("/proc", String.valueOf(member.running().pid()), "status")).stream()
        .filter(line -> line.startsWith("VmRSS:")).mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst().orElseThrow();
    assertTrue(resident <= RESIDENT_KIB_MAX, resident + " KiB resident");
    for (var socket : crowd) {
      socket.close();
    }
    crowd.clear();
    assertTrue(!member.log().contains("OutOfMemory"), member.log());
  }

  private Socket connect() throws IOException {
    var socket = new Socket(InetAddress.getLoopbackAddress(), member.clientPort());
    socket.setSoTimeout(PATIENCE_MILLIS);
    return socket;
  }

  /** A first piece of the answer. */
  private static String ask(Socket socket, String request) throws IOException {
    socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
    return new String(socket.getInputStream().readNBytes(13), StandardCharsets.ISO_8859_1);
  }

  /** So many send this; whoever is hung up on meanwhile has got what he deserves. */
  private void crowd(int count, String beginning) throws IOException {
    for (int i = 0; i < count; i++) {
      crowd.add(connect());
      try {
        crowd.getLast().getOutputStream().write(beginning.getBytes(StandardCharsets.ISO_8859_1));
      } catch (IOException hungUp) {
        assertTrue(hungUp.getMessage() != null, "any words will do");
      }
    }
  }

  @Test
  void connections_that_say_nothing() throws IOException {
    crowd(OPEN_FILES_MAX, "");
  }

  @Test
  void connections_that_have_asked_once() throws IOException {
    for (int i = 0; i < OPEN_FILES_MAX; i++) {
      crowd.add(connect());
      assertTrue(ask(crowd.getLast(), HEALTH).startsWith("HTTP/1.1 200 "), "connection " + i);
    }
  }

  @Test
  void heads_without_end() throws IOException {
    crowd(300, "GET / HTTP/1.1\r\nHost: h\r\nX: " + "x".repeat(60_000));
  }

  @Test
  void bodies_without_end() throws IOException {
    crowd(100, "POST /v3/kv/put HTTP/1.1\r\nHost: h\r\nContent-Length: 10000000\r\n\r\n"
        + "x".repeat(2_000_000));
  }

  @Test
  void answers_that_nobody_reads() throws IOException {
    var value = "x".repeat(1_000_000);
    for (int i = 0; i < 20; i++) {
      try (var socket = connect()) {
        var head = "PUT /v2/keys/big/" + i + " HTTP/1.1\r\nHost: h\r\nContent-Length: " + (value.length() + 6)
            + "\r\nContent-Type: application/x-www-form-urlencoded\r\n\r\n";
        assertTrue(ask(socket, head + "value=" + value).startsWith("HTTP/1.1 201 "));
      }
    }
    crowd(100, "GET /v2/keys/big?recursive=true HTTP/1.1\r\nHost: h\r\n\r\n".repeat(10));
  }

  @Test
  void streams_without_a_request() {
    var refused = new CompletableFuture<Throwable>();
    try (var wire = Wire.to(member); var other = Wire.to(member)) {
      for (int i = 0; i < 20_000 && !refused.isDone(); i++) {
        var _ = WatchGrpc.newStub(wire.channel()).watch(new StreamObserver<WatchResponse>() {
          @Override
          public void onNext(WatchResponse response) {}

          @Override
          public void onError(Throwable failure) {
            refused.complete(failure);
          }

          @Override
          public void onCompleted() {}
        });
      }
      assertTrue(Status.fromThrowable(refused.join()).getCode() == Status.Code.RESOURCE_EXHAUSTED, "too many");
      assertTrue(other.cluster().memberList(MemberListRequest.getDefaultInstance()).getMembersCount() == 1);
    }
  }
}
