package dev.keelson.agent.program;

import dev.keelson.agent.network.proxy.ProxySettings.Mode;
import java.util.Iterator;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses {@code --proxy-mode}. */
final class ProxyModeConverter implements ITypeConverter<Mode> {
  /** The values that the help text lists. */
  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(Mode.values()).map(ProxyModeConverter::name).iterator();
    }
  }

  private static String name(Mode mode) {
    return mode.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public Mode convert(String text) {
    return Stream.of(Mode.values()).filter(mode -> name(mode).equals(text)).findFirst().orElseThrow(
        () -> new TypeConversionException("\"" + text + "\" is not one of " + String.join(", ", new Names())));
  }
}
