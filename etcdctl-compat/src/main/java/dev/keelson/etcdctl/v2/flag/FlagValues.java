package dev.keelson.etcdctl.v2.flag;

import dev.keelson.base.GoDuration;
import dev.keelson.base.GoSyntaxException;
import dev.keelson.etcdctl.go.GoNumber;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The validated values of flags, and the arguments after them. */
public record FlagValues(Map<String, List<String>> given, Map<String, String> initial, List<String> words) {
  public boolean isGiven(String flag) {
    return given.containsKey(flag);
  }

  public String text(String flag) {
    return given.containsKey(flag) ? texts(flag).getLast() : initial.getOrDefault(flag, "");
  }

  public List<String> texts(String flag) {
    return given.getOrDefault(flag, List.of());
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

  /** Returns the argument at a position, or an empty string if there is none. */
  public String word(int position) {
    return position < words.size() ? words.get(position) : "";
  }

  private interface ValueParser<T> {
    T value() throws GoSyntaxException;
  }

  private static <T> T checked(ValueParser<T> parser) {
    try {
      return parser.value();
    } catch (GoSyntaxException invalid) {
      throw new AssertionError("FlagReader accepted an invalid value: " + invalid.text(), invalid);
    }
  }
}
