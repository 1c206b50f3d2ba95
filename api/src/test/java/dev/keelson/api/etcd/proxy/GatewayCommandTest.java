package dev.keelson.api.etcd.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayCommandTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      start                                                | 127.0.0.1:2379
      start --endpoints=a:1,b:2                            | a:1,b:2
      --endpoints=a:1,b:2 start                            | a:1,b:2
      --endpoints a:1 --insecure-discovery start           | a:1
      --discovery-srv-name start start --endpoints=a:1     | a:1
      --endpoints=a:1 start --endpoints b:2                | a:1,b:2
      """)
  void flags_may_come_before_and_after_the_verb(String words, String endpoints) throws Exception {
    assertEquals(endpoints, GatewayCommand.flags(List.of(words.split(" "))).get("endpoints"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      stop              | unknown command "stop"
      --endpoints=a:1   | missing command
      --colour start    | unknown flag: --colour
      start --endpoints | flag needs an argument
      """)
  void a_wrong_command_line_is_refused(String words, String reason) {
    var refused = assertThrows(GatewayCommand.UsageException.class,
        () -> GatewayCommand.flags(List.of(words.split(" "))));
    assertTrue(String.valueOf(refused.getMessage()).startsWith(reason), refused.getMessage());
  }
}
