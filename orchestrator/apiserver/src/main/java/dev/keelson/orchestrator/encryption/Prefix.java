package dev.keelson.orchestrator.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.orchestrator.storage.Stored;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The start of a stored value, which names its provider and key: {@code k8s:enc:aescbc:v1:key1:}.
 *
 * @param provider such as {@code aescbc:v1}; empty for a value in plain text
 * @param name the name of the key or the KMS provider
 */
public record Prefix(String provider, String name) {
  public static final Prefix PLAIN = new Prefix("", "");

  private static final String START = "k8s:enc:";
  private static final byte[] START_BYTES = START.getBytes(UTF_8);
  private static final int BYTES_MAX = 300;
  private static final Pattern FORM = Pattern.compile(START + "(\\w+:\\w+):([^:\\p{Cntrl}]*):");

  static Prefix of(EncryptionConfig.Key key) {
    return new Prefix(key.algorithm() + ":v1", key.name());
  }

  static Prefix of(EncryptionConfig.Kms kms) {
    return new Prefix("kms:v2", kms.name());
  }

  /** Parses the prefix of a stored value. A key name that contains a colon is cut there. */
  public static Prefix of(byte[] value) {
    if (!startsWith(value, START_BYTES)) {
      return PLAIN;
    }
    var found = FORM.matcher(new String(value, 0, Math.min(value.length, BYTES_MAX), UTF_8));
    return found.lookingAt() ? new Prefix(found.group(1), found.group(2)) : new Prefix("unknown:v0", "");
  }

  /** Returns the stored object without this prefix; empty if it has another one. */
  Optional<Stored> strip(Stored stored) {
    var value = stored.value();
    if (equals(PLAIN)) {
      return startsWith(value, START_BYTES) ? Optional.empty() : Optional.of(stored);
    }
    var head = bytes();
    return startsWith(value, head)
        ? Optional.of(stored.with(Arrays.copyOfRange(value, head.length, value.length), false)) : Optional.empty();
  }

  byte[] prependTo(byte[] rest) {
    return equals(PLAIN) ? rest : concat(bytes(), rest);
  }

  /** Returns the label {@code transformer_prefix} of kube-apiserver's metrics. */
  String label() {
    return equals(PLAIN) ? "identity" : START + provider + ":" + (provider.startsWith("kms:") ? name + ":" : "");
  }

  private byte[] bytes() {
    return (START + provider + ":" + name + ":").getBytes(UTF_8);
  }

  static byte[] concat(byte[] head, byte[] rest) {
    return ByteBuffer.allocate(head.length + rest.length).put(head).put(rest).array();
  }

  private static boolean startsWith(byte[] value, byte[] head) {
    return value.length >= head.length && Arrays.equals(value, 0, head.length, head, 0, head.length);
  }

  /** Returns the form for messages, such as {@code aescbc key "key1"}. */
  @Override
  public String toString() {
    if (equals(PLAIN)) {
      return "plain text";
    }
    return (provider.startsWith("kms:") ? "KMS " + provider.substring(4) + " provider"
        : provider.replaceFirst(":.*", " key")) + " \"" + name + "\"";
  }
}
