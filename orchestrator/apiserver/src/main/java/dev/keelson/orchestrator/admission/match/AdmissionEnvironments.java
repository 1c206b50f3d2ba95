package dev.keelson.orchestrator.admission.match;

import dev.keelson.orchestrator.cel.CelAuthorizer;
import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.cel.type.DeclType;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Declares the variables of admission CEL expressions and their types (apiserver's admission/plugin/cel). */
public final class AdmissionEnvironments {
  public static final String PARAMETERS = "params";
  public static final String VARIABLES = "variables";

  private static final DeclType TEXTS = DeclType.list(DeclType.TEXT, 0);
  private static final DeclType TEXT_MAP = DeclType.map(DeclType.TEXT, 0);

  private AdmissionEnvironments() {}

  /** Built lazily and only once, because that is slow. */
  private static final class Shared {
    static final CelEnvironment STRICT = new CelEnvironment(Map.of(
        "object", DeclType.ANY, "oldObject", DeclType.ANY, "request", request(), "namespaceObject", namespace(),
        "authorizer", CelAuthorizer.TYPE, "authorizer.requestResource", CelAuthorizer.ResourceCheck.TYPE));
    static final CelEnvironment LENIENT = STRICT.with(Map.of("request", DeclType.ANY, "namespaceObject", DeclType.ANY,
        PARAMETERS, DeclType.ANY, VARIABLES, DeclType.ANY));
  }

  /** Returns the type-checked environment for new expressions. A policy adds its own params and variables. */
  public static CelEnvironment strict() {
    return Shared.STRICT;
  }

  /** Returns the lenient environment for stored expressions, whose errors appear at evaluation. */
  static CelEnvironment lenient() {
    return Shared.LENIENT;
  }

  /** Like {@link #lenient}, for the variables and mutations of mutating policies. */
  public static CelEnvironment mutations() {
    return Mutations.LENIENT;
  }

  private static final class Mutations {
    static final CelEnvironment LENIENT = lenient().withMutations();
  }

  private static DeclType object(String name, Map<String, DeclType> fields) {
    return DeclType.object("kubernetes." + name, fields, 2);
  }

  private static Map<String, DeclType> texts(String... names) {
    return Stream.of(names).collect(Collectors.toMap(Function.identity(), _ -> DeclType.TEXT));
  }

  private static DeclType request() {
    var kind = object("GroupVersionKind", texts("group", "version", "kind"));
    var resource = object("GroupVersionResource", texts("group", "version", "resource"));
    var fields = texts("subResource", "requestSubResource", "name", "namespace", "operation");
    fields.putAll(Map.of("kind", kind, "resource", resource, "requestKind", kind, "requestResource", resource,
        "dryRun", DeclType.BOOL, "options", DeclType.ANY));
    fields.put("userInfo", object("UserInfo", Map.of("username", DeclType.TEXT, "uid", DeclType.TEXT,
        "groups", TEXTS, "extra", DeclType.map(TEXTS, 0))));
    return object("AdmissionRequest", fields);
  }

  private static DeclType namespace() {
    var condition = texts("status", "type", "message", "reason");
    condition.put("lastTransitionTime", DeclType.TIME);
    var metadata = texts("name", "generateName", "namespace", "UID", "resourceVersion");
    metadata.putAll(Map.of("labels", TEXT_MAP, "annotations", TEXT_MAP, "creationTimestamp", DeclType.TIME,
        "deletionTimestamp", DeclType.TIME, "deletionGracePeriodSeconds", DeclType.INT, "generation", DeclType.INT,
        "finalizers", TEXTS));
    return object("Namespace", Map.of(
        "metadata", object("NamespaceMetadata", metadata),
        "spec", object("NamespaceSpec", Map.of("finalizers", TEXTS)),
        "status", object("NamespaceStatus", Map.of("phase", DeclType.TEXT,
            "conditions", DeclType.list(object("NamespaceCondition", condition), 0)))));
  }
}
