package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.NameRule;

/**
 * The validation rules of one kind, without metadata, whose rules are the same for all kinds.
 *
 * @param check what an object must keep when it is created
 * @param change what an update must keep; it calls {@code check} itself where Kubernetes checks the new object too
 * @param status the same for the status subresource
 * @param anyFinalizers whether finalizers need no slash in their names, as in custom resources
 * @param metadataLast whether the metadata of a new object is only checked when everything else is valid
 */
public record KindRules(
    NameRule names, Check check, Change change, Change status, boolean anyFinalizers, boolean metadataLast) {
  /** Only metadata is looked at. */
  public static final KindRules NONE =
      new KindRules(NameRule.SUBDOMAIN, Check.NONE, Change.NONE, Change.NONE, false, false);

  /** An update has to keep what a new object has to keep. */
  public static KindRules of(Check check) {
    return of(check, Change.NONE);
  }

  /** An update has to keep what a new object has to keep, and more. */
  public static KindRules of(Check check, Change change) {
    return new KindRules(NameRule.SUBDOMAIN, check, Change.rechecked(check).and(change), Change.NONE, false, false);
  }

  public KindRules named(NameRule rule) {
    return new KindRules(rule, check, change, status, anyFinalizers, metadataLast);
  }

  /** Instead of the check and what may change. */
  public KindRules changing(Change whole) {
    return new KindRules(names, check, whole, status, anyFinalizers, metadataLast);
  }

  public KindRules status(Change rule) {
    return new KindRules(names, check, change, rule, anyFinalizers, metadataLast);
  }

  public KindRules withAnyFinalizers() {
    return new KindRules(names, check, change, status, true, metadataLast);
  }

  /** For kinds whose own validation in Kubernetes ignores metadata, so that only the rules for all objects apply. */
  public KindRules withGenericMetadata() {
    return new KindRules(NameRule.PATH_SEGMENT, check, change, status, true, true);
  }
}
