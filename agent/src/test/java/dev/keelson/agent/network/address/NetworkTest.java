package dev.keelson.agent.network.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "10.0.0.0/08 | 10.0.0.0/8", "' 10.1.2.3/016 ' | 10.1.0.0/16", "255.255.255.255/000 | 0.0.0.0/0",
      "FD00:0:0:0::A/064 | fd00::/64", "::ffff:10.1.2.3/24 | 10.1.2.0/24", "::/0 | ::/0",
      "10.0.0.0 | invalid", "10.0.0.0/33 | invalid", "10.0.0.0/8; flush ruleset | invalid", "db.test/8 | invalid"})
  void every_spelling_has_one_canonical_form(String text, String canonical) {
    assertEquals(canonical, Network.parse(text).map(Network::toString).orElse("invalid"));
  }

  @Test
  void networks_inside_others_are_dropped() {
    var networks = Stream.of("192.168.0.0/16", "10.1.0.0/16", "::/0", "10.0.0.0/8", "10.0.0.0/08", "10.255.0.1/32",
        "fd00::/8", "11.0.0.0/8").flatMap(text -> Network.parse(text).stream()).toList();
    assertEquals("[192.168.0.0/16, ::/0, 10.0.0.0/8, 11.0.0.0/8]", Network.withoutOverlaps(networks).toString());
  }
}
