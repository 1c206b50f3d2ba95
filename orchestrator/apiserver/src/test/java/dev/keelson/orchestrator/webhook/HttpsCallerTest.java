package dev.keelson.orchestrator.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.admissionregistration.v1.ServiceReference;
import dev.keelson.orchestrator.types.admissionregistration.v1.WebhookClientConfig;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A service with several endpoints. */
final class HttpsCallerTest {
  private static final JsonNode CLIENT = Yaml.node("{service: {namespace: n, name: s}}");

  private static FakeLookup service(String subsets) {
    return new FakeLookup()
        .with("", "services", "{'metadata':{'namespace':'n','name':'s'},'spec':{'ports':[{'port':443}]}}")
        .with("", "endpoints", "{'metadata':{'namespace':'n','name':'s'},'subsets':[" + subsets + "]}");
  }

  private static String subset(int port) {
    return "{'addresses':[{'ip':'127.0.0.1'}],'ports':[{'port':" + port + "}]}";
  }

  @Test
  void each_ready_endpoint_comes_first_now_and_then() throws CallFailed {
    var lookup = service("{'addresses':[{'ip':'127.0.0.2'},{'ip':'::1'}],'notReadyAddresses':[{'ip':'127.0.0.3'}],"
        + "'ports':[{'port':1}]}," + subset(2));
    var random = new Random(1);
    var first = new HashSet<String>();
    for (int i = 0; i < 50; i++) {
      first.add(ServiceAddress.endpointUrls(ServiceReference.of(CLIENT.path("service")), lookup, random).getFirst());
    }
    assertEquals(Set.of("https://127.0.0.2:1/", "https://[::1]:1/", "https://127.0.0.1:2/"), first);
  }

  @Test
  void an_endpoint_that_refuses_the_connection_is_passed_over() throws IOException {
    var loopback = InetAddress.getLoopbackAddress();
    try (var reserved = new Socket(); var listening = new ServerSocket(0, 5, loopback)) {
      reserved.bind(new InetSocketAddress(loopback, 0));
      var reached = new AtomicInteger();
      Thread.ofVirtual().start(() -> hangUp(listening, reached));
      var caller = new HttpsCaller(
          service(subset(reserved.getLocalPort()) + "," + subset(listening.getLocalPort())), new Random(1));
      for (int i = 0; i < 10; i++) {
        int before = reached.get();
        assertThrows(CallFailed.class, () -> caller.call(WebhookClientConfig.of(
            CLIENT), Yaml.node("{}"), Duration.ofMinutes(1)));
        assertTrue(reached.get() > before);
      }
    }
  }

  private static void hangUp(ServerSocket listening, AtomicInteger reached) {
    try {
      while (true) {
        try (var _ = listening.accept()) {
          reached.incrementAndGet();
        }
      }
    } catch (IOException _) {
      // The test is over.
    }
  }
}
