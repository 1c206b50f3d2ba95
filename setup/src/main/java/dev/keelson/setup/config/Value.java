package dev.keelson.setup.config;

import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import java.util.List;

/**
 * The value that a program gets for a key, after all files are merged.
 *
 * @param place the file and line that set it last
 * @param inDropIn whether a drop-in has replaced the value of the main file
 */
public record Value(Key key, List<String> items, String place, boolean inDropIn) {
  public Value {
    items = List.copyOf(items);
  }

  /** Returns the items separated by commas, as the flag takes them. */
  public String text() {
    return String.join(",", items);
  }

  UserError invalid(String remedy) {
    return new UserError(place + ": invalid value " + (key.isSecret() ? "" : GoQuote.quote(text()) + " ") + "for \""
        + key.name() + "\": " + remedy);
  }

  /** Omits the items, which may be secret. */
  @Override
  public String toString() {
    return key.name() + " (" + place + ")";
  }
}
