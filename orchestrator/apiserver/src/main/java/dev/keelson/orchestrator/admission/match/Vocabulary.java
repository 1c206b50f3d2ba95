package dev.keelson.orchestrator.admission.match;

import dev.keelson.orchestrator.cel.Authority;
import dev.keelson.orchestrator.cel.Language;
import dev.keelson.orchestrator.cel.type.Declared;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Declares the variables of admission CEL expressions and their types (apiserver's admission/plugin/cel). */
public final class Vocabulary {
  public static final String PARAMETERS = "params";
  public static final String VARIABLES = "variables";

  private static final Declared TEXTS = Declared.list(Declared.TEXT, 0);
  private static final Declared TEXT_MAP = Declared.map(Declared.TEXT, 0);

  private Vocabulary() {}

  /** Built lazily and only once, because that is slow. */
  private static final class Shared {
    static final Language STRICT = new Language(Map.of(
        "object", Declared.ANY, "oldObject", Declared.ANY, "request", request(), "namespaceObject", namespace(),
        "authorizer", Authority.TYPE, "authorizer.requestResource", Authority.Aim.TYPE));
    static final Language FREE = STRICT.with(Map.of("request", Declared.ANY, "namespaceObject", Declared.ANY,
        PARAMETERS, Declared.ANY, VARIABLES, Declared.ANY));
  }

  /** Returns the type-checked environment for new expressions. A policy adds its own params and variables. */
  public static Language strict() {
    return Shared.STRICT;
  }

  /** Returns the lenient environment for stored expressions, whose errors appear at evaluation. */
  static Language free() {
    return Shared.FREE;
  }

  /** Like {@link #free}, for the variables and mutations of mutating policies. */
  public static Language mutations() {
    return Mutations.FREE;
  }

  private static final class Mutations {
    static final Language FREE = free().withMutations();
  }

  private static Declared object(String name, Map<String, Declared> fields) {
    return Declared.object("kubernetes." + name, fields, 2);
  }

  private static Map<String, Declared> texts(String... names) {
    return Stream.of(names).collect(Collectors.toMap(Function.identity(), _ -> Declared.TEXT));
  }

  private static Declared request() {
    var kind = object("GroupVersionKind", texts("group", "version", "kind"));
    var resource = object("GroupVersionResource", texts("group", "version", "resource"));
    var fields = texts("subResource", "requestSubResource", "name", "namespace", "operation");
    fields.putAll(Map.of("kind", kind, "resource", resource, "requestKind", kind, "requestResource", resource,
        "dryRun", Declared.BOOL, "options", Declared.ANY));
    fields.put("userInfo", object("UserInfo", Map.of("username", Declared.TEXT, "uid", Declared.TEXT,
        "groups", TEXTS, "extra", Declared.map(TEXTS, 0))));
    return object("AdmissionRequest", fields);
  }

  private static Declared namespace() {
    var condition = texts("status", "type", "message", "reason");
    condition.put("lastTransitionTime", Declared.TIME);
    var metadata = texts("name", "generateName", "namespace", "UID", "resourceVersion");
    metadata.putAll(Map.of("labels", TEXT_MAP, "annotations", TEXT_MAP, "creationTimestamp", Declared.TIME,
        "deletionTimestamp", Declared.TIME, "deletionGracePeriodSeconds", Declared.INT, "generation", Declared.INT,
        "finalizers", TEXTS));
    return object("Namespace", Map.of(
        "metadata", object("NamespaceMetadata", metadata),
        "spec", object("NamespaceSpec", Map.of("finalizers", TEXTS)),
        "status", object("NamespaceStatus", Map.of("phase", Declared.TEXT,
            "conditions", Declared.list(object("NamespaceCondition", condition), 0)))));
  }
}
