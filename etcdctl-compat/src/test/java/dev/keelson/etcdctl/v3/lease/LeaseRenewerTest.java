package dev.keelson.etcdctl.v3.lease;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.fail;

import dev.keelson.base.time.SystemTime;
import dev.keelson.etcdctl.grpc.MessageLimits;
import dev.keelson.etcdctl.terminal.Output;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.ClientSettings;
import dev.keelson.etcdctl.v3.client.RetryLog;
import dev.keelson.etcdctl.v3.client.Security;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LeaseRenewerTest {
  private static final Duration LEFT_OF_LEASE = Duration.ofMillis(500);

  @Test
  void a_lease_that_nobody_could_renew_has_ended() throws IOException {
    var time = SystemTime.CLOCK;
    var terminal = new Terminal(new ByteArrayInputStream(new byte[0]), new Output(new ByteArrayOutputStream()),
        new Output(new ByteArrayOutputStream()), Map.of(), time);
    try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      var settings = new ClientSettings(
          List.of("127.0.0.1:" + silent.getLocalPort()), Duration.ofMillis(100), Duration.ofSeconds(2),
          Duration.ofSeconds(6), MessageLimits.NONE, Security.NONE, ClientSettings.Login.ANONYMOUS);
      try (var client = new Client(settings, new RetryLog(terminal, () -> new Random(1)), time)) {
        var keeper = new LeaseRenewer(client, 1, Deadline.after(LEFT_OF_LEASE, time), time);
        assertTimeoutPreemptively(Duration.ofSeconds(30), () -> keeper.keepAlive(_ -> fail("nobody renewed it")));
      }
    }
  }
}
