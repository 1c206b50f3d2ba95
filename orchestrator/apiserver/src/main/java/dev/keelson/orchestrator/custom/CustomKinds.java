package dev.keelson.orchestrator.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.custom.validation.ObjectCheck;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.rules.Rules;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.verb.KindStrategies;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Defaults and validates custom resources by the schemas of their CRDs. Thread-safe. */
public final class CustomKinds implements KindStrategies {
  private static final KindRules<?> RULES = KindRules.NONE.withAnyFinalizers();
  private static final Set<String> STANDARD_FINALIZERS = Set.of("kubernetes", "orphan", "foregroundDeletion");

  /** The compiled checks. An entry is dropped with its CRD version, or when memory is short. */
  private final Map<CrdVersion, SoftReference<ObjectCheck>> checks = Collections.synchronizedMap(new WeakHashMap<>());
  private final Release release;

  public CustomKinds(Release release) {
    this.release = release;
  }

  @Override
  public void defaults(Resource resource, ObjectNode object) {
    fill(resource, object, true);
  }

  @Override
  public void defaultsOfApplied(Resource resource, ObjectNode object) {
    fill(resource, object, false);
  }

  private static void fill(Resource resource, ObjectNode object, boolean dropsNulls) {
    if (!StructuralDefaults.apply(object, custom(resource).schema(), dropsNulls)) {
      throw Refusals.tooLarge("the defaults of the schema add more than " + StructuralDefaults.BYTES_MAX
          + " bytes to this object");
    }
  }

  @Override
  public void prepareCreate(Resource resource, ObjectNode object, User user) {}

  @Override
  public void prepareUpdate(Resource resource, ObjectNode object, ObjectNode old) {}

  /** Removes a null status, which clients apply when they have not set one yet. */
  @Override
  public void prepareSubresource(
      Resource resource, String subresource, ObjectNode object, ObjectNode old, Supplier<String> now) {
    if (object.path("status").isNull() && !old.has("status")
        && !custom(resource).schema().properties().getOrZero("status").nullable()) {
      object.remove("status");
    }
  }

  @Override
  public List<FieldError> checkCreate(Resource resource, ObjectNode object) {
    var errors = new ArrayList<>(Rules.of(Release.LATEST).validateCreate(RULES, resource.namespaced(), object));
    errors.addAll(check(resource).errors(object, MissingNode.getInstance()));
    errors.addAll(scaleErrors(resource, object, MissingNode.getInstance()));
    return errors;
  }

  @Override
  public List<FieldError> checkUpdate(Resource resource, String subresource, ObjectNode object, ObjectNode old) {
    var errors = new ArrayList<>(Rules.of(Release.LATEST).validateUpdate(RULES, object, old));
    var check = check(resource);
    errors.addAll(subresource.equals("status") ? check.statusErrors(object, old) : check.errors(object, old));
    errors.addAll(scaleErrors(resource, object, old));
    return errors;
  }

  /** Returns only new errors: the values may predate the scale subresource, and the object must stay updatable. */
  private static List<FieldError> scaleErrors(Resource resource, JsonNode object, JsonNode old) {
    if (!resource.has("scale")) {
      return List.of();
    }
    var paths = new ScalePaths(custom(resource).scale());
    return paths.errors(object).stream().filter(error -> !paths.errors(old).contains(error)).toList();
  }

  @Override
  public void warn(Resource resource, ObjectNode object, JsonNode old, Consumer<String> warnings) {
    var added = new TreeSet<>(ApiObject.of(object).metadata().finalizers());
    ApiObject.of(old).metadata().finalizers().forEach(added::remove);
    added.removeIf(name -> name.contains("/") || STANDARD_FINALIZERS.contains(name));
    added.forEach(name -> warnings.accept("metadata.finalizers: " + GoQuote.quote(name)
        + ": prefer a domain-qualified finalizer name" + (name.contains(".") ? " including a path (/)" : "")
        + " to avoid accidental conflicts with other finalizer writers"));
  }

  private ObjectCheck check(Resource resource) {
    var custom = custom(resource);
    var known = Optional.ofNullable(checks.get(custom)).map(SoftReference::get);
    return known.orElseGet(() -> {
      var compiled = new ObjectCheck(custom.schema(), release);
      checks.put(custom, new SoftReference<>(compiled));
      return compiled;
    });
  }

  private static CrdVersion custom(Resource resource) {
    return resource.custom().orElseThrow();
  }
}
