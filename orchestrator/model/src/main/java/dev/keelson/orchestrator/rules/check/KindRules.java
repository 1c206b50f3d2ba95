package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.NameRule;
import java.util.EnumSet;
import java.util.Set;

/**
 * The validation rules of one kind.
 *
 * @param check what an object must keep when it is created
 * @param change what an update must keep; it calls {@code check} itself where Kubernetes checks the new object too
 * @param status the same for the status subresource
 * @param metadata how its metadata differs from the rules for all kinds
 */
public record KindRules(NameRule names, Check check, Change change, Change status, Set<MetadataRule> metadata) {
  /** Only metadata is looked at. */
  public static final KindRules NONE =
      new KindRules(NameRule.SUBDOMAIN, Check.NONE, Change.NONE, Change.NONE, Set.of());

  /** An update has to keep what a new object has to keep. */
  public static KindRules of(Check check) {
    return of(check, Change.NONE);
  }

  /** An update has to keep what a new object has to keep, and more. */
  public static KindRules of(Check check, Change change) {
    return new KindRules(NameRule.SUBDOMAIN, check, Change.rechecked(check).and(change), Change.NONE, Set.of());
  }

  public KindRules named(NameRule rule) {
    return new KindRules(rule, check, change, status, metadata);
  }

  /** Instead of the check and what may change. */
  public KindRules changing(Change whole) {
    return new KindRules(names, check, whole, status, metadata);
  }

  public KindRules status(Change rule) {
    return new KindRules(names, check, change, rule, metadata);
  }

  public KindRules with(MetadataRule rule) {
    var all = EnumSet.of(rule);
    all.addAll(metadata);
    return new KindRules(names, check, change, status, Set.copyOf(all));
  }

  public boolean has(MetadataRule rule) {
    return metadata.contains(rule);
  }

  public KindRules withAnyFinalizers() {
    return with(MetadataRule.ANY_FINALIZERS);
  }

  /** For kinds whose own validation in Kubernetes ignores metadata, so that only the rules for all objects apply. */
  public KindRules withGenericMetadata() {
    return named(NameRule.PATH_SEGMENT).withAnyFinalizers().with(MetadataRule.CHECKED_LAST);
  }
}
