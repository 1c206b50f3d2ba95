package dev.keelson.base;

import java.util.Comparator;
import java.util.stream.Stream;

/** Orders TLS ciphers by their speed in this process. */
public final class CipherOrder {
  /** Only code from C2 uses the CPU's instructions for AES. Without them, ChaCha20 is four times as fast. */
  public static final boolean LACKS_C2 = System.getProperty("java.vm.info", "").contains("emulated-client");

  private CipherOrder() {}

  /** Keeps the order among ciphers that are equally fast. */
  public static String[] fastestFirst(Stream<String> ciphers) {
    return ciphers.sorted(Comparator.comparing(cipher -> LACKS_C2 && !cipher.contains("CHACHA20")))
        .toArray(String[]::new);
  }
}
