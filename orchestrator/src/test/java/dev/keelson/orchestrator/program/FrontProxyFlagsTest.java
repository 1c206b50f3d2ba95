package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.authn.ProxyHeaders;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class FrontProxyFlagsTest {
  private static ProxyHeaders headers(String... words) {
    return CommandLine.populateCommand(new FrontProxyFlags(), words).headers();
  }

  @Test
  void an_empty_flag_names_no_header_and_any_proxy() {
    assertEquals(ProxyHeaders.DEFAULT, headers());
    var headers = headers("--requestheader-client-ca-file=ca.crt", "--requestheader-allowed-names=",
        "--requestheader-extra-headers-prefix=", "--requestheader-group-headers=X-Team, X-Remote-Group");
    assertEquals(new ProxyHeaders(List.of(), List.of("X-Remote-User"), List.of(), List.of("X-Team", "X-Remote-Group"),
        List.of("X-Remote-Extra-")), headers);
  }
}
