package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.node.InitialTaint;
import dev.keelson.base.UserError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class TaintFlagTest {
  private static List<InitialTaint> parse(String text) {
    return CommandLine.populateCommand(new TaintFlag(), "--register-with-taints=" + text).parse();
  }

  @Test
  void the_value_is_optional() {
    assertEquals(List.of(new InitialTaint("a.io/b", "c", "NoSchedule"), new InitialTaint("d", "", "NoExecute"),
        new InitialTaint("d", "", "PreferNoSchedule")), parse("a.io/b=c:NoSchedule,d:NoExecute,d=:PreferNoSchedule"));
    assertEquals(List.of(), parse(""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a=b", "a=b:", "a:noschedule", ":NoSchedule", "a=b=c:NoSchedule", "a=b c:NoSchedule",
      "a:NoSchedule-", "a=1:NoSchedule,a=2:NoSchedule"})
  void what_the_api_would_refuse_is_refused_at_the_start(String text) {
    var message = String.valueOf(assertThrows(UserError.class, () -> parse(text)).getMessage());
    assertTrue(message.startsWith("--register-with-taints: invalid taint"), message);
  }
}
