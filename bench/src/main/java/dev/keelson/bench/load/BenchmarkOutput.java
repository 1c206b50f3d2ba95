package dev.keelson.bench.load;

import java.io.IOException;
import java.util.regex.Pattern;

/** The results that etcd's load program prints. */
record BenchmarkOutput(double seconds, double p50Micros, double p99Micros) {
  /** The program exits with 0 and prints a rate even if requests have failed, so this checks for them. */
  static BenchmarkOutput parse(String output) throws IOException {
    int errors = output.indexOf("Error distribution:");
    if (errors >= 0) {
      throw new IOException(output.substring(errors).strip().replaceAll("\\s+", " "));
    }
    return new BenchmarkOutput(
        secondsAfter("Total:", output), percentile("50% in", output), percentile("99% in", output));
  }

  /** The program omits a percentile for which it has too few requests. */
  private static double percentile(String label, String output) throws IOException {
    return secondsAfter(output.contains(label) ? label : "Slowest:", output) * 1e6;
  }

  private static double secondsAfter(String label, String output) throws IOException {
    var found = Pattern.compile(Pattern.quote(label) + "\\s+(\\d[-+.e\\d]*) secs").matcher(output);
    if (!found.find()) {
      throw new IOException("etcd's load program printed no \"" + label + "\": " + output.strip());
    }
    return Double.parseDouble(found.group(1));
  }
}
