package dev.keelson.etcdctl.v2.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.keelson.base.time.SystemTime;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.tls.TlsFiles;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class HttpCallerTest {
  @Test
  void a_server_that_does_not_shake_hands_is_given_up() throws Exception {
    var timeout = new RequestTimeouts(Duration.ofMillis(200), Deadline.never(SystemTime.CLOCK));
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var url = "https://127.0.0.1:" + silent.getLocalPort();
      var endpoint = Endpoint.parse(url);
      var caller = new HttpCaller(TlsFiles.NONE);
      assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
        var late = assertThrows(HttpException.class,
            () -> caller.call(endpoint, HttpRequest.get("/version"), timeout));
        assertEquals("client: endpoint " + url + " exceeded header timeout", late.text());
      });
    }
  }
}
