package dev.keelson.etcdctl.command;

import dev.keelson.base.GoDuration;
import dev.keelson.base.GoSyntaxException;
import dev.keelson.etcdctl.go.GoNumber;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A parsed command line.
 *
 * @param values the value of each flag, given or default
 * @param said the names of the flags that were given
 * @param words the positional arguments
 * @param dashes the number of positional arguments before {@code --}
 */
public record Arguments(Map<String, List<String>> values, Set<String> said, List<String> words, int dashes) {
  static final int NO_DASHES = -1;

  /** The words before {@code --}, or all words if there is no {@code --}. */
  public List<String> beforeDashes() {
    return dashes == NO_DASHES ? words : words.subList(0, dashes);
  }

  /** The words after {@code --}. */
  public List<String> afterDashes() {
    return dashes == NO_DASHES ? List.of() : words.subList(dashes, words.size());
  }

  /** Whether {@code --} was given. */
  public boolean hasDashes() {
    return dashes != NO_DASHES;
  }

  public boolean isGiven(String flag) {
    return said.contains(flag);
  }

  public String text(String flag) {
    return texts(flag).getLast();
  }

  public List<String> texts(String flag) {
    var value = values.get(flag);
    if (value == null) {
      throw new IllegalArgumentException("this command has no flag " + flag);
    }
    return value;
  }

  public boolean bool(String flag) {
    return checked(() -> GoNumber.parseBool(text(flag)));
  }

  public long number(String flag) {
    return checked(() -> GoNumber.parseInt(text(flag), 0));
  }

  public Duration duration(String flag) {
    return checked(() -> GoDuration.parse(text(flag)));
  }

  private interface ValueParser<T> {
    T value() throws GoSyntaxException;
  }

  /** Values were validated during parsing, so this cannot fail. */
  private static <T> T checked(ValueParser<T> parser) {
    try {
      return parser.value();
    } catch (GoSyntaxException invalid) {
      throw new AssertionError(invalid.text(), invalid);
    }
  }
}
