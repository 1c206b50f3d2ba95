package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.NameRule;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;

/**
 * The validation rules of one kind.
 *
 * @param cursor gives an object the type of its kind, such as {@code PodField::of}
 * @param check what an object must keep when it is created
 * @param change what an update must keep; it calls {@code check} itself where Kubernetes checks the new object too
 * @param status the same for the status subresource
 * @param metadata how its metadata differs from the rules for all kinds
 */
public record KindRules<F extends FieldValue>(Function<FieldValue, F> cursor, NameRule names, Check<F> check,
    Change<F> change, Change<F> status, Set<MetadataRule> metadata) {
  /** Only metadata is looked at. */
  public static final KindRules<FieldValue> NONE = of(value -> value, _ -> {});

  /** An update has to keep what a new object has to keep. */
  public static <F extends FieldValue> KindRules<F> of(Function<FieldValue, F> cursor, Check<F> check) {
    return of(cursor, check, Change.none());
  }

  /** An update has to keep what a new object has to keep, and more. */
  public static <F extends FieldValue> KindRules<F> of(
      Function<FieldValue, F> cursor, Check<F> check, Change<F> change) {
    return new KindRules<>(cursor, NameRule.SUBDOMAIN, check, Change.rechecked(check).and(change), Change.none(),
        Set.of());
  }

  public KindRules<F> named(NameRule rule) {
    return new KindRules<>(cursor, rule, check, change, status, metadata);
  }

  /** Instead of the check and what may change. */
  public KindRules<F> changing(Change<F> whole) {
    return new KindRules<>(cursor, names, check, whole, status, metadata);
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

  /** For kinds whose own validation in Kubernetes ignores metadata, so that only the rules for all objects apply. */
  public KindRules<F> withGenericMetadata() {
    return named(NameRule.PATH_SEGMENT).withAnyFinalizers().with(MetadataRule.CHECKED_LAST);
  }
}
