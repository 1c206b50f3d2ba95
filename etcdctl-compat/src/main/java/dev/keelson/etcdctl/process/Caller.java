package dev.keelson.etcdctl.process;

import dev.keelson.etcdctl.terminal.Started;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * What the caller gave to etcdctl, before the launcher's shell and Java changed it.
 *
 * @param descriptors the numbers of the open files
 */
record Caller(Map<String, String> environment, List<String> descriptors) {
  /** Followed by 0, 1 and so on, because the kernel limits the size of one variable. */
  private static final String ENVIRONMENT = "KEELSON_CALLERS_ENVIRONMENT_";

  /** Reads the notes of {@code bin/etcdctl}. Without them, a command gets our environment and standard streams. */
  static Caller of(Map<String, String> own) {
    var encoded = new StringBuilder();
    for (int part = 0; own.containsKey(ENVIRONMENT + part); part++) {
      encoded.append(own.get(ENVIRONMENT + part));
    }
    var descriptors = own.get("KEELSON_CALLERS_DESCRIPTORS");
    return descriptors == null ? new Caller(own, List.of("0", "1", "2"))
        : new Caller(Started.variables(Base64.getDecoder().decode(encoded.toString())),
            List.of(descriptors.split(" ")));
  }
}
