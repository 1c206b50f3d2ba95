package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.request.Query;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.meta.v1.CreateOptions;
import java.util.ArrayList;
import java.util.List;

/**
 * The options of a write (metav1.CreateOptions, UpdateOptions, PatchOptions).
 *
 * @param manager the field manager
 * @param given the options that the client has set, for admission
 */
public record WriteOptions(boolean dryRun, String manager, FieldValidation validation, ObjectNode given) {
  private static final int MANAGER_BYTES_MAX = 128;

  /** How to handle unknown and duplicate fields. */
  public enum FieldValidation {
    IGNORE,
    WARN,
    STRICT
  }

  /**
   * Reads the options.
   *
   * @param kind the kind of the options, such as {@code CreateOptions}
   * @param userAgent names the manager when the query does not
   */
  public static WriteOptions of(Query query, String kind, String userAgent, Release release) {
    var errors = new ArrayList<FieldError>();
    boolean dry = dryRun(query.all("dryRun"), errors, release);
    var manager = query.text("fieldManager");
    if (manager.length() > MANAGER_BYTES_MAX) {
      errors.add(FieldError.tooLong("fieldManager", MANAGER_BYTES_MAX));
    }
    manager.chars().filter(c -> c < ' ' || c == 0x7f).findFirst().ifPresent(_ ->
        errors.add(FieldError.invalid("fieldManager", manager, "should only contain printable characters")));
    var validation = validation(query.text("fieldValidation"), errors);
    if (!errors.isEmpty()) {
      throw Refusals.invalid("meta.k8s.io", kind, "", errors);
    }
    return new WriteOptions(dry, manager.isEmpty() ? managerFromUserAgent(userAgent) : manager, validation,
        given(query));
  }

  private static ObjectNode given(Query query) {
    return CreateOptions.empty().setDryRun(query.all("dryRun")).setFieldManager(query.text("fieldManager"))
        .setFieldValidation(query.text("fieldValidation")).omitEmpty().tree();
  }

  static boolean dryRun(List<String> values, List<FieldError> errors, Release release) {
    if (values.isEmpty()) {
      return false;
    }
    if (!values.stream().allMatch("All"::equals)) {
      errors.add(new FieldError("dryRun", "FieldValueNotSupported",
          "Unsupported value: " + FieldError.strings(values, release) + ": supported values: \"All\""));
    }
    return true;
  }

  private static FieldValidation validation(String text, List<FieldError> errors) {
    return switch (text) {
      case "", "Warn" -> FieldValidation.WARN;
      case "Ignore" -> FieldValidation.IGNORE;
      case "Strict" -> FieldValidation.STRICT;
      default -> {
        errors.add(FieldError.notSupported("fieldValidation", text, List.of("Ignore", "Strict", "Warn")));
        yield FieldValidation.WARN;
      }
    };
  }

  /** Derives the manager from the user agent: {@code kubectl/v1.32.5 (linux/amd64)} gives {@code kubectl}. */
  private static String managerFromUserAgent(String userAgent) {
    int slash = userAgent.indexOf('/');
    var product = slash < 0 ? userAgent : userAgent.substring(0, slash);
    return product.substring(0, Math.min(product.length(), MANAGER_BYTES_MAX));
  }
}
