package dev.keelson.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.selector.FieldSelector;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.value.CronSchedule;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.orchestrator.value.Url;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Selectors, and the other short texts of requests. What is printed of a parsed value must parse to the same. */
final class SelectorTarget implements FuzzTarget {
  @Override
  public void check(byte[] input) {
    var text = new String(input, UTF_8);
    checkRoundTrip(text, each -> LabelSelector.parse(each).toString());
    checkRoundTrip(text, SelectorTarget::sortedTerms);
    checkRoundTrip(text, Quantity::canonical);
    checkRoundTrip(text, Times::canonical);
    checkRoundTrip(text, Times::canonicalMicros);
    GoDuration.tryParse(text)
        .ifPresent(time -> assertEquals(Optional.of(time), GoDuration.tryParse(GoDuration.format(time))));
    IpSyntax.parse(text).ifPresent(ip -> assertEquals(Optional.of(ip), IpSyntax.parse(IpSyntax.text(ip))));
    var _ = IpSyntax.cidrErrors(text);
    var _ = accepted(() -> CronSchedule.parse(text));
    var _ = accepted(() -> Url.parse(text)).map(url -> url.hostname() + url.port() + url.escapedPath() + url.query());
  }

  /** The order of terms has no meaning. The parser sorts them as they were written, so {@code ==} changes it. */
  private static String sortedTerms(String selector) {
    return FieldSelector.parse(selector).terms().stream().map(FieldSelector.Term::toString).sorted()
        .collect(Collectors.joining(","));
  }

  private static void checkRoundTrip(String text, UnaryOperator<String> printParsed) {
    accepted(() -> printParsed.apply(text)).ifPresent(printed -> assertEquals(printed, printParsed.apply(printed)));
  }

  private static <T> Optional<T> accepted(Supplier<T> parser) {
    try {
      return CodecTarget.accepted(parser);
    } catch (InvalidValue invalid) {
      assertFalse(invalid.text().isBlank());
      return Optional.empty();
    }
  }

  /** Many parsers see each input, and several quote it in their errors. */
  @Override
  public long baseBytesMax() {
    return 256 << 20;
  }
}
