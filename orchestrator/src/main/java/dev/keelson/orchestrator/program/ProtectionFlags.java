package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.client.join.Protection;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flag {@code --protections}. The main thread sets it before the server starts; any thread reads it. */
final class ProtectionFlags {
  private static final String NONE = "none";

  @Option(names = "--" + Protection.FLAG, paramLabel = "NAME", split = ",", converter = NameConverter.class,
      description = "Protections to turn on: append-only-backups, lock-out, node-names, device-pools, store-reserve."
          + " \"keelson init\" sets all of them for a new cluster (default: none).")
  private volatile List<String> names = List.of();

  boolean has(Protection protection) {
    return names.contains(protection.text());
  }

  List<String> names() {
    return List.copyOf(names);
  }

  /** The values stay texts, because servers share them in that form. */
  static final class NameConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (!text.isEmpty() && !text.equals(NONE) && !Protection.texts().contains(text)) {
        throw new TypeConversionException("\"" + text + "\" is not a protection; use " + NONE + ", or some of "
            + String.join(", ", Protection.texts()));
      }
      return text;
    }
  }
}
