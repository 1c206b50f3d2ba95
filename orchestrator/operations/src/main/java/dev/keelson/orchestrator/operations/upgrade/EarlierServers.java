package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.base.UserError;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the error for servers whose release has no {@code keelson upgrade}. */
public final class EarlierServers {
  public static final String LAST_RELEASE = "0.1.0";

  private EarlierServers() {}

  public static UserError refusal(List<String> names, List<OfferedPackage> packages) {
    var install = packages.isEmpty() ? "install it" : packages.stream().map(OfferedPackage::installCommand)
        .collect(Collectors.joining("\" or \"", "run \"", "\""));
    return new UserError("the release of " + String.join(", ", names) + " cannot take part, and servers go first: copy"
        + " the package to one of them at a time, " + install + " there, and wait with \"sudo keelson status"
        + " --wait=5m\"; then run this command again for the other machines");
  }
}
