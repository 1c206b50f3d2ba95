package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.Names;
import java.util.Locale;

/** Checks the names of CSI drivers and device drivers. */
public final class DriverNames {
  private static final int LENGTH_MAX = 63;

  private DriverNames() {}

  /** Checks a driver's name, which may contain upper-case letters. */
  public static void check(FieldValue name) {
    Values.requiredText(name);
    if (!name.legacyRules() && name.text().length() > LENGTH_MAX) {
      name.tooLong(LENGTH_MAX);
    }
    name.invalid(Names.subdomainErrors(name.text().toLowerCase(Locale.ROOT)));
  }
}
