package dev.keelson.api.etcd.v2.keys;

import dev.keelson.api.etcd.v2.text.Form;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.TtlOptions;
import java.util.Optional;

/** The validated parameters of a request. Absent numbers are 0 and absent booleans false; {@code ttl} is seconds. */
record KeysParameters(
    Form form,
    long prevIndex,
    long waitIndex,
    Flags flags,
    Optional<Long> ttl,
    Optional<Boolean> prevExist,
    boolean refresh) {
  /** The boolean parameters that default to false. */
  record Flags(boolean recursive, boolean waits, boolean dir, boolean quorum, boolean streams, boolean silent) {}

  /** The first validation error of a request. */
  static final class InvalidParameter extends Exception {
    private final transient KeysError error;

    InvalidParameter(KeysError.Kind kind, String cause) {
      super(cause);
      this.error = KeysError.of(kind, cause);
    }

    KeysError error() {
      return error;
    }
  }

  private static final KeysParameters NONE = new KeysParameters(
      Form.NONE, 0, 0, new Flags(false, false, false, false, false, false), Optional.empty(), Optional.empty(), false);

  /** Validates the parameters in etcd's order, for every method; the first error is reported. */
  static KeysParameters check(Form form, String method) throws InvalidParameter {
    if (form.isEmpty()) {
      return NONE;
    }
    if (form.fault().isPresent()) {
      throw new InvalidParameter(KeysError.Kind.INVALID_FORM, form.fault().get());
    }
    long prevIndex = index(form, "prevIndex");
    long waitIndex = index(form, "waitIndex");
    var flags = flags(form, method);
    var ttl = ttl(form);
    var prevExist = optional(form, "prevExist", false);
    boolean refresh = optional(form, "refresh", false).orElse(false);
    if (refresh && !form.text("value").isEmpty()) {
      throw new InvalidParameter(KeysError.Kind.VALUE_ON_REFRESH, "A value was provided on a refresh");
    }
    if (refresh && ttl.isEmpty()) {
      throw new InvalidParameter(KeysError.Kind.TTL_REQUIRED, "No TTL value set");
    }
    return new KeysParameters(form, prevIndex, waitIndex, flags, ttl, prevExist, refresh);
  }

  private static Flags flags(Form form, String method) throws InvalidParameter {
    boolean recursive = bool(form, "recursive");
    bool(form, "sorted"); // children are always sorted here
    boolean wait = bool(form, "wait");
    boolean dir = bool(form, "dir");
    boolean quorum = bool(form, "quorum");
    boolean stream = bool(form, "stream");
    if (wait && !method.equals("GET")) {
      throw new InvalidParameter(KeysError.Kind.INVALID_FIELD, "\"wait\" can only be used with GET requests");
    }
    if (form.has("prevValue") && form.text("prevValue").isEmpty()) {
      throw new InvalidParameter(KeysError.Kind.PREV_VALUE_REQUIRED, "\"prevValue\" cannot be empty");
    }
    return new Flags(recursive, wait, dir, quorum, stream, bool(form, "noValueOnSuccess"));
  }

  private static long index(Form form, String name) throws InvalidParameter {
    if (!form.has(name)) {
      return 0;
    }
    return form.unsigned(name)
        .orElseThrow(() -> new InvalidParameter(KeysError.Kind.INDEX_NOT_A_NUMBER, invalid(quoted(name))));
  }

  /** An empty value counts as absent. */
  private static Optional<Long> ttl(Form form) throws InvalidParameter {
    if (form.text("ttl").isEmpty()) {
      return Optional.empty();
    }
    var ttl = form.unsigned("ttl");
    if (ttl.isEmpty()) {
      throw new InvalidParameter(KeysError.Kind.TTL_NOT_A_NUMBER, invalid(quoted("ttl")));
    }
    return ttl;
  }

  private static boolean bool(Form form, String name) throws InvalidParameter {
    return optional(form, name, true).orElse(false);
  }

  /** Parses an optional boolean. etcd quotes only some parameter names in its errors. */
  private static Optional<Boolean> optional(Form form, String name, boolean quoted) throws InvalidParameter {
    if (!form.has(name)) {
      return Optional.empty();
    }
    var value = form.bool(name);
    if (value.isEmpty()) {
      throw new InvalidParameter(KeysError.Kind.INVALID_FIELD, invalid(quoted ? quoted(name) : name));
    }
    return value;
  }

  private static String invalid(String shown) {
    return "invalid value for " + shown;
  }

  private static String quoted(String name) {
    return "\"" + name + "\"";
  }

  Bytes value() {
    return Bytes.wrap(form.octets("value"));
  }

  Bytes prevValue() {
    return Bytes.wrap(form.octets("prevValue"));
  }

  /** Whether the request has a {@code prevIndex} or {@code prevValue} condition. */
  boolean compares() {
    return prevIndex != 0 || form.has("prevValue");
  }

  TtlOptions lifetime(long nowNanos) {
    var options = ttl.isPresent() ? TtlOptions.seconds(nowNanos, ttl.get()) : TtlOptions.permanent(nowNanos);
    return refresh ? options.refreshing() : options;
  }
}
