package dev.keelson.orchestrator.rules.device;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.DriverNames;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.value.Labels;
import dev.keelson.orchestrator.value.Names;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Checks the syntax of the names of pools and attributes. */
final class DeviceNames {
  private static final int POOL_BYTES_MAX = 253;
  private static final int IDENTIFIER_BYTES_MAX = 32;
  private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

  private DeviceNames() {}

  /** Checks a pool's name: DNS subdomains, separated by slashes. */
  static void pool(FieldValue name) {
    if (name.blank()) {
      name.required("");
      return;
    }
    maxBytes(name, POOL_BYTES_MAX);
    for (var part : name.text().split("/", -1)) {
      name.invalidKey(part, Names.subdomainErrors(part));
    }
  }

  /** Checks the name of an attribute or a capacity: an identifier, with or without a domain. */
  static void attribute(String name, FieldValue field) {
    int slash = name.indexOf('/');
    if (name.isEmpty()) {
      field.required("name required");
    } else if (slash < 0) {
      identifier(text(field, name));
    } else if (slash == name.lastIndexOf('/')) {
      part(text(field, name.substring(0, slash)), "domain", DriverNames::check);
      part(text(field, name.substring(slash + 1)), "name", DeviceNames::identifier);
    }
  }

  static void attributeWithDomain(FieldValue name) {
    attribute(name.text(), name);
    if (!name.blank() && !name.text().contains("/")) {
      name.invalid("must include a domain");
    }
  }

  static void labelValue(FieldValue value) {
    value.invalid(Labels.valueErrors(value.text()));
  }

  static void maxBytes(FieldValue text, int bytesMax) {
    if (text.text().getBytes(UTF_8).length > bytesMax) {
      text.tooLong(bytesMax);
    }
  }

  private static void part(FieldValue part, String role, Consumer<FieldValue> check) {
    if (part.blank()) {
      part.required("the " + role + " must not be empty");
    } else {
      check.accept(part);
    }
  }

  private static void identifier(FieldValue name) {
    maxBytes(name, IDENTIFIER_BYTES_MAX);
    if (!IDENTIFIER.matcher(name.text()).matches()) {
      name.invalid("a valid C identifier must start with alphabetic character or '_', followed by a string of"
          + " alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation"
          + " is '" + IDENTIFIER + "')");
    }
  }

  private static FieldValue text(FieldValue field, String text) {
    return field.with(TextNode.valueOf(text));
  }
}
