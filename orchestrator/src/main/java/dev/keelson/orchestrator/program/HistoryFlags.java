package dev.keelson.orchestrator.program;

import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.history.HistorySettings;
import dev.keelson.orchestrator.history.HistorySettings.Churn;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags of the history of objects. */
final class HistoryFlags {
  @Option(names = "--history-retention", paramLabel = "DURATION", defaultValue = "24h",
      description = "How long to keep earlier versions of objects; 0 turns the history off and deletes it (default:"
          + " ${DEFAULT-VALUE}).")
  String retention = "24h";

  @Option(names = "--history-max-bytes", paramLabel = "SIZE", defaultValue = "64Mi",
      description = "Maximum size of the history of objects; 0 turns it off and deletes it (default:"
          + " ${DEFAULT-VALUE}).")
  String bytesMax = "64Mi";

  @Option(names = "--history-include", paramLabel = "WHAT", split = ",",
      description = "Frequent changes to record in the history too: status, leases, events (default: none).")
  List<String> included = new ArrayList<>();

  HistorySettings settings() throws IOException {
    var age = GoDuration.tryParse(retention).filter(time -> !time.isNegative()).orElseThrow(
        () -> new IOException("--history-retention=" + retention + " is not a duration such as 24h, or 0"));
    var churn = EnumSet.noneOf(Churn.class);
    for (var name : included) {
      churn.add(Stream.of(Churn.values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst().orElseThrow(
          () -> new IOException("--history-include=" + name + " is unknown: use status, leases or events")));
    }
    return new HistorySettings(age, bytes(), churn);
  }

  private long bytes() throws IOException {
    var problem = "--history-max-bytes=" + bytesMax + " is not a size such as 64Mi, or 0";
    try {
      var size = Quantity.parse(bytesMax);
      // Fractions are refused, because 64m means 0.064 bytes.
      if (size.amount().signum() < 0 || size.amount().stripTrailingZeros().scale() > 0) {
        throw new IOException(problem);
      }
      return size.value();
    } catch (InvalidValue invalid) {
      throw new IOException(problem, invalid);
    }
  }
}
