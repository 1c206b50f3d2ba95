package dev.keelson.orchestrator.client;

import dev.keelson.orchestrator.types.meta.v1.DeleteOptions;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The options of a deletion.
 *
 * @param policy {@code Background}, {@code Foreground}, {@code Orphan}, or empty for the resource's default
 * @param graceSeconds empty for the object's own grace period
 * @param uid a precondition, like {@code resourceVersion}: a mismatch fails with 409
 */
public record Deletion(
    String policy, OptionalLong graceSeconds, Optional<String> uid, Optional<String> resourceVersion) {
  private static final Deletion DEFAULTS = new Deletion("", OptionalLong.empty(), Optional.empty(), Optional.empty());

  public static Deletion defaults() {
    return DEFAULTS;
  }

  public static Deletion background() {
    return new Deletion("Background", OptionalLong.empty(), Optional.empty(), Optional.empty());
  }

  public static Deletion foreground() {
    return new Deletion("Foreground", OptionalLong.empty(), Optional.empty(), Optional.empty());
  }

  public static Deletion orphan() {
    return new Deletion("Orphan", OptionalLong.empty(), Optional.empty(), Optional.empty());
  }

  /** Sets the grace period. 0 deletes immediately, without waiting for the node. */
  public Deletion graceSeconds(long seconds) {
    return new Deletion(policy, OptionalLong.of(seconds), uid, resourceVersion);
  }

  public Deletion ifUid(String expected) {
    return new Deletion(policy, graceSeconds, Optional.of(expected), resourceVersion);
  }

  public Deletion ifVersion(String expected) {
    return new Deletion(policy, graceSeconds, uid, Optional.of(expected));
  }

  DeleteOptions body() {
    var options = DeleteOptions.empty().setKind("DeleteOptions").setApiVersion("v1");
    graceSeconds.ifPresent(options::setGracePeriodSeconds);
    if (!policy.isEmpty()) {
      options.setPropagationPolicy(policy);
    }
    uid.ifPresent(expected -> options.editPreconditions().setUid(expected));
    resourceVersion.ifPresent(expected -> options.editPreconditions().setResourceVersion(expected));
    return options;
  }
}
