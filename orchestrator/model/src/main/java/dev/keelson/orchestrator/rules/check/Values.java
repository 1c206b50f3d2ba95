package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.Labels;
import dev.keelson.orchestrator.value.Names;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;

/** Checks of single values that many kinds share. */
public final class Values {
  public static final String IMMUTABLE = "field is immutable";
  private static final int PORT_MAX = 65_535;

  private Values() {}

  public static void unchanged(FieldValue value, FieldValue old) {
    unchanged(value, old, IMMUTABLE);
  }

  public static void unchanged(FieldValue value, FieldValue old, String detail) {
    if (!value.sameAs(old)) {
      (old.node().isContainerNode() || old.node().isNumber() ? value.orEmptyMap() : value).invalid(detail);
    }
  }

  /** Whether the keys differ, or an optional map has appeared, even an empty one. Few rules count that as a change. */
  public static boolean keysChanged(FieldValue map, FieldValue old) {
    return !map.keys().equals(old.keys()) || (!map.legacyRules() && map.node().isObject() && !old.present());
  }

  /** Compares each field with that of the old struct. */
  public static void unchangedFields(FieldValue old, FieldValue... fields) {
    for (var field : fields) {
      unchanged(field, field.in(old));
    }
  }

  public static void notNegative(FieldValue number) {
    if (number.number() < 0) {
      number.invalid("must be greater than or equal to 0");
    }
  }

  public static void positive(FieldValue number) {
    if (number.orZero().number() <= 0) {
      number.orZero().invalid("must be greater than zero");
    }
  }

  public static void between(FieldValue number, long min, long max) {
    if (number.number() < min || number.number() > max) {
      number.orZero().invalid("must be between " + min + " and " + max + ", inclusive");
    }
  }

  public static void userOrGroupId(FieldValue number) {
    if (number.present()) {
      between(number, 0, Integer.MAX_VALUE);
    }
  }

  public static void portNumber(FieldValue port) {
    between(port, 1, PORT_MAX);
  }

  /** An absent value is reported as required. */
  public static void oneOf(FieldValue text, Collection<String> values) {
    if (text.blank()) {
      text.required("");
    } else if (!values.contains(text.text())) {
      text.unsupported(values);
    }
  }

  /** Checks the value like {@link #oneOf}, but reports an absent one as unsupported. */
  public static void supported(FieldValue text, Collection<String> values) {
    if (!values.contains(text.text())) {
      text.unsupported(values);
    }
  }

  /** Checks an optional field. A present but empty value is unsupported too, except under legacy rules. */
  public static void supportedIfPresent(FieldValue text, Collection<String> values) {
    if (!text.blank() || (text.present() && !text.legacyRules())) {
      supported(text, values);
    }
  }

  public static void requiredText(FieldValue text) {
    if (text.blank()) {
      text.required("");
    }
  }

  /** A blank value is reported as required, and any other is checked. */
  public static <F extends FieldValue> void required(F value, Check<F> check) {
    if (value.blank()) {
      value.required("");
    } else {
      check.on(value);
    }
  }

  public static void label(FieldValue name) {
    name.invalid(Names.labelErrors(name.text()));
  }

  public static void subdomain(FieldValue name) {
    name.invalid(Names.subdomainErrors(name.text()));
  }

  public static void qualifiedName(FieldValue name) {
    name.invalid(Labels.keyErrors(name.text()));
  }

  /** Checks the keys and values of a map of labels; errors are reported for the map. */
  public static void labels(FieldValue labels) {
    for (var key : labels.keys()) {
      Labels.keyErrors(key).forEach(problem -> labels.invalid(key, problem));
      var value = labels.key(key).text();
      Labels.valueErrors(value).forEach(problem -> labels.invalid(value, problem));
    }
  }

  public static void unique(FieldValue list) {
    var seen = new HashSet<String>();
    for (var item : list.items()) {
      if (!seen.add(item.text())) {
        item.duplicate();
      }
    }
  }

  public static List<String> texts(FieldValue list) {
    return list.items().stream().map(FieldValue::text).toList();
  }
}
