package dev.keelson.etcdctl.process;

import dev.keelson.etcdctl.terminal.ProcessInputs;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * The environment and open files with which etcdctl was started, before the launcher's shell and Java changed them.
 *
 * @param descriptors the numbers of the open files
 */
record Caller(Map<String, String> environment, List<String> descriptors) {
  /** The prefix of numbered variables, because the kernel limits the size of one variable. */
  private static final String ENVIRONMENT = "KEELSON_CALLERS_ENVIRONMENT_";

  /** Reads what {@code bin/etcdctl} has saved, or falls back to our environment and standard streams. */
  static Caller of(Map<String, String> own) {
    var encoded = new StringBuilder();
    for (int part = 0; own.containsKey(ENVIRONMENT + part); part++) {
      encoded.append(own.get(ENVIRONMENT + part));
    }
    var descriptors = own.get("KEELSON_CALLERS_DESCRIPTORS");
    return descriptors == null ? new Caller(own, List.of("0", "1", "2"))
        : new Caller(ProcessInputs.variables(Base64.getDecoder().decode(encoded.toString())),
            List.of(descriptors.split(" ")));
  }
}
