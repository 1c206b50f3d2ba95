package dev.keelson.orchestrator.zpages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Option;

final class ZPagesTest {
  private Instant now = Instant.parse("2026-01-02T03:04:05.678Z");
  private final ZPages pages = new ZPages("kubelet", Release.V1_34, () -> Map.of("v", "2"), () -> now);

  static final class Flags {
    @Option(names = "--join")
    String join = "";

    @Option(names = "--token")
    String token = "";

    @Option(names = "--token-auth-file")
    String tokenFile = "";

    @Option(names = "--servers", split = ",")
    List<String> servers = List.of();

    @Option(names = {"-p", "--port"}, defaultValue = "1")
    int port;
  }

  @Test
  void the_status_is_an_object_for_those_who_ask_for_its_kind() {
    now = now.plusSeconds(90);
    var reply = pages.statusz("application/json;v=v1beta1;g=config.k8s.io;as=Statusz", List.of("/metrics", "/flagz"));
    assertEquals("application/json", reply.type());
    var text = new String(reply.body(), UTF_8);
    assertTrue(text.startsWith("""
        {"kind":"Statusz","apiVersion":"config.k8s.io/v1beta1","metadata":{"name":"kubelet"},\
        "startTime":"2026-01-02T03:04:05Z","uptimeSeconds":90,"""), text);
    assertTrue(text.contains("\"emulationVersion\":\"1.34\",\"paths\":[\"/flagz\",\"/metrics\"]"), text);
  }

  @Test
  void others_get_text_if_they_accept_it() {
    assertTrue(new String(pages.flagz("application/json, */*").body(), UTF_8).endsWith("\nv: 2\n"));
    assertEquals(406, assertThrows(Refusal.class, () -> pages.flagz("application/json")).code());
  }

  @Test
  void flags_have_their_current_values_without_credentials() {
    var flags = CommandLine.populateCommand(new Flags(),
        "--join=secret@https://a", "--token-auth-file=/t", "--servers=https://me:p@ss@a,https://b", "-p=7");
    assertEquals(Map.of("join", "CLASSIFIED", "token", "", "token-auth-file", "/t", "port", "7",
        "servers", "https://CLASSIFIED@a,https://b"), FlagValues.of(flags));
    assertEquals(7, flags.port);
  }
}
