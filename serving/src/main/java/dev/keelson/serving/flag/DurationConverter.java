package dev.keelson.serving.flag;

import dev.keelson.base.GoDuration;
import dev.keelson.base.GoQuote;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the value of a duration flag, which is never negative. A subclass only names the range of its flag. */
public class DurationConverter implements ITypeConverter<Duration> {
  private final Function<String, Optional<Duration>> parser;
  private final String remedy;

  /** Accepts Go's syntax ({@code 1m30s}), seconds ({@code 90}) and days ({@code 7d}). */
  public DurationConverter() {
    this.parser = GoDuration::tryParseLenient;
    this.remedy = "give a duration such as 500ms, 2s or 1m30s";
  }

  /** Accepts only Go's syntax, as the flags of etcd and Kubernetes do. */
  public DurationConverter(Predicate<Duration> allowed, String remedy) {
    this.parser = text -> GoDuration.tryParse(text).filter(duration -> !duration.isNegative()).filter(allowed);
    this.remedy = remedy;
  }

  @Override
  public final Duration convert(String text) {
    return parser.apply(text)
        .orElseThrow(() -> new TypeConversionException(GoQuote.quote(text) + " is not valid: " + remedy));
  }

  /** Converts a period of at least one second, or zero for "off". */
  public static final class Period extends DurationConverter {
    public Period() {
      super(period -> period.isZero() || period.toSeconds() >= 1,
          "give a duration of at least a second, such as 30s or 1h30m, or 0 for none");
    }
  }
}
