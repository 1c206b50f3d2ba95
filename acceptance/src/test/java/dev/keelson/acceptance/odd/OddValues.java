package dev.keelson.acceptance.odd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Unusual values of the same sort as a given one. The API server decides which of them are valid. */
final class OddValues {
  private static final List<Long> NUMBERS = List.of(0L, 1L, -1L, 53L, 100L, 443L, 511L, 2_379L, 6_443L, 10_250L,
      65_535L, 86_400L, 100_000L, (long) Integer.MAX_VALUE, (long) Integer.MIN_VALUE, 1L << 32, Long.MAX_VALUE);
  private static final List<String> QUANTITIES = List.of("0", "1n", "0.0001", "+1", "08", "1e3", "1e-9", "1.5Ki", "8Ei",
      "9E", "1e30", "2147483648", "9223372036854775807", "9223372036854775807m", "-1");
  private static final List<String> PERCENTAGES = List.of("0%", "100%", "008%", "101%", "2147483647%", "99999999999%");
  private static final List<String> ADDRESSES = List.of("192.000.002.001", "192.0.2.08", "::ffff:192.0.2.1",
      "2001:DB8:0::1", "255.255.255.255", "0.0.0.0", "224.0.0.1", "127.0.0.1");
  private static final List<String> RANGES = List.of("10.0.0.0/08", "010.0.0.0/8", " 192.0.2.0/24 ", "192.0.2.77/24",
      "192.0.2.0/24", "0.0.0.0/0", "::/0", "::ffff:192.0.2.0/120", "2001:DB8::1/032", "192.0.2.1/32");
  private static final List<String> PATHS = List.of("./a", "a/", "a//b", "a/./b", ".", "/", "a b", "a\nb", "a\0b",
      "caf\u00e9", "...", "a".repeat(255), "a".repeat(256), "a/".repeat(2_100) + "a", "/proc", "/etc/hosts", "a,b:c\\");
  private static final List<String> SCHEDULES =
      List.of("0 0 31 2 *", "@every 1ns", "@every 9999999h", "*/2147483647 * * * *", "? ? ? ? ?", "0 0 29 2 1-1/7");
  private static final List<String> TEXTS = List.of("", " ", "0", "a.b", "a".repeat(63), "a".repeat(64) + ".example",
      "a.".repeat(126) + "a", "example.", "\"; }\n", "%s%n{}", "$(A)$$(", "a\0b", "\ud83d\ude00", "x".repeat(140_000),
      "0001-01-01T00:00:00.000000Z", "9999-12-31T23:59:59.000000Z", "SCTP", "FQDN", "None");

  private final RandomGenerator random;
  private final List<String> addresses = new ArrayList<>(ADDRESSES);
  private final List<String> ranges = new ArrayList<>(RANGES);

  /** @param inUse addresses of nodes, pods and Services, which a tenant may try to take */
  OddValues(RandomGenerator random, List<String> inUse) {
    this.random = random;
    addresses.addAll(inUse);
    inUse.forEach(address -> ranges.add(address + "/25"));
  }

  JsonNode insteadOf(String field, JsonNode value) {
    if (value.isBoolean()) {
      return BooleanNode.valueOf(!value.booleanValue());
    }
    return value.isNumber() ? LongNode.valueOf(any(NUMBERS)) : TextNode.valueOf(any(textsLike(field, value.asText())));
  }

  private List<String> textsLike(String field, String text) {
    if (text.matches("(\\d+\\.){3}\\d+")) {
      return addresses;
    } else if (text.matches("[\\d.]+/\\d+")) {
      return ranges;
    } else if (text.matches("\\d+%")) {
      return PERCENTAGES;
    } else if (text.matches("\\d+([mMGE]i?)?")) {
      return QUANTITIES;
    } else if (field.matches("path|.*Path|workingDir")) {
      return PATHS;
    }
    return field.equals("schedule") ? SCHEDULES : TEXTS;
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
