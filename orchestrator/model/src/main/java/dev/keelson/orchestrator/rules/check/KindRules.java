package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.NameRule;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;

/**
 * The validation rules of one kind.
 *
 * @param cursor gives an object the type of its kind, such as {@code PodField::of}
 * @param check validates a new object
 * @param change validates an update; it calls {@code check} itself where Kubernetes checks the new object too
 * @param status validates an update of the status subresource
 * @param metadata how its metadata differs from the rules for all kinds
 */
public record KindRules<F extends FieldValue>(Function<FieldValue, F> cursor, NameRule names, Check<F> check,
    Change<F> change, Change<F> status, Set<MetadataRule> metadata) {
  /** The rules of a kind that has only the metadata checks. */
  public static final KindRules<FieldValue> NONE = of(value -> value, _ -> {});

  /** Returns rules that apply {@code check} to both creation and update. */
  public static <F extends FieldValue> KindRules<F> of(Function<FieldValue, F> cursor, Check<F> check) {
    return of(cursor, check, Change.none());
  }

  /** Returns rules that apply {@code check} to creation and update, and also {@code change} to an update. */
  public static <F extends FieldValue> KindRules<F> of(
      Function<FieldValue, F> cursor, Check<F> check, Change<F> change) {
    return new KindRules<>(cursor, NameRule.SUBDOMAIN, check, Change.rechecked(check).and(change), Change.none(),
        Set.of());
  }

  public KindRules<F> named(NameRule rule) {
    return new KindRules<>(cursor, rule, check, change, status, metadata);
  }

  /** Replaces the whole update validation, including the repetition of {@code check}. */
  public KindRules<F> withUpdateCheck(Change<F> replacement) {
    return new KindRules<>(cursor, names, check, replacement, status, metadata);
  }

  public KindRules<F> status(Change<F> rule) {
    return new KindRules<>(cursor, names, check, change, rule, metadata);
  }

  public KindRules<F> with(MetadataRule rule) {
    var all = EnumSet.of(rule);
    all.addAll(metadata);
    return new KindRules<>(cursor, names, check, change, status, Set.copyOf(all));
  }

  public boolean has(MetadataRule rule) {
    return metadata.contains(rule);
  }

  public KindRules<F> withAnyFinalizers() {
    return with(MetadataRule.ANY_FINALIZERS);
  }

  /** Applies only the generic metadata rules, for kinds whose own validation in Kubernetes ignores metadata. */
  public KindRules<F> withGenericMetadata() {
    return named(NameRule.PATH_SEGMENT).withAnyFinalizers().with(MetadataRule.CHECKED_LAST);
  }
}
