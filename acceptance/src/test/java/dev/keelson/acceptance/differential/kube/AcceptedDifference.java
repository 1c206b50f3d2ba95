package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The only ways in which Keelson's answer may differ from the real one. Each has a row in the manual. They are
 * applied in this order, each to a copy of both answers, from which it removes its difference and nothing else.
 */
enum AcceptedDifference {
  /** Kubernetes iterates over Go maps, so its own order varies, and it validates parts of an update twice. */
  ERROR_ORDER {
    @Override
    Pair remove(Pair pair) {
      return pair.map(answer -> FieldErrors.rewrite(answer, UnaryOperator.identity()));
    }
  },

  /** Kubernetes finds repeated keys, unknown metadata and unknown fields in separate passes, some over Go maps. */
  WARNING_ORDER {
    @Override
    Pair remove(Pair pair) {
      return pair.map(answer -> new Answer(answer.code(), answer.warnings().stream().sorted().toList(), answer.body()));
    }
  },

  /** Kubernetes prints its internal Go structs, whose fields have other names than those of the API. */
  INTERNAL_STRUCT {
    @Override
    Pair remove(Pair pair) {
      var fields = pair.real().causes().valueStream()
          .filter(cause -> GO_STRUCT.matcher(cause.path("message").asText()).lookingAt())
          .map(cause -> cause.path("field").asText()).collect(Collectors.toSet());
      return pair.map(answer -> FieldErrors.rewrite(answer, cause -> fields.contains(cause.path("field").asText())
          ? cause.put("message", FieldErrors.withoutStruct(cause.path("message").asText())) : cause));
    }
  },

  /** After "is immutable" and the like, Kubernetes prints a diff of its internal structs. */
  DIFF_FORMAT {
    @Override
    Pair remove(Pair pair) {
      return pair.map(answer -> FieldErrors.rewrite(answer, cause ->
          cause.put("message", cause.path("message").asText().replaceFirst("(?s)^(Forbidden: [^\n]*\n).+", "$1"))));
    }
  },

  /** Kubernetes answers 500 without a reason to some mistakes of the client, where Keelson answers 400 or 422. */
  CLIENT_ERROR_CODE {
    @Override
    Pair remove(Pair pair) {
      var real = pair.real();
      var ours = pair.ours();
      boolean same = real.code() == 500 && !real.body().has("reason") && (ours.code() == 400 || ours.code() == 422)
          && (ours.message().endsWith(real.message()) || real.message().startsWith("failed to convert new object")
              || Stream.of(real, ours).allMatch(answer -> answer.message().startsWith("failed to create typed patch")));
      if (real.code() == 500 && real.message().startsWith("duplicate nodePort") && ours.code() == 422) {
        return new Pair(real, real);
      }
      return same ? new Pair(real, new Answer(real.code(), ours.warnings(), real.body())) : pair;
    }
  },

  /** Both refuse a patch that gives a field the wrong type. Kubernetes' text depends on the type of the patch. */
  UNREADABLE_PATCH {
    @Override
    Pair remove(Pair pair) {
      return pair.map(answer -> FieldErrors.rewrite(answer,
          cause -> cause.path("field").asText().equals("patch") ? cause.put("message", "Invalid value") : cause));
    }
  },

  /** Kubernetes writes an object whose stored form differs from what it returns, although no field changes. */
  IDLE_WRITE {
    @Override
    Pair remove(Pair pair) {
      var version = "/metadata/resourceVersion";
      JsonNode body = pair.real().body().deepCopy();
      if (body.at(version).asText().equals("NEW") && pair.ours().body().at(version).asText().equals("SAME")) {
        ((ObjectNode) body.path("metadata")).put("resourceVersion", "SAME");
      }
      return new Pair(pair.real().with(body), pair.ours());
    }
  },

  /** The server itself writes the status of CRDs, APIServices and FlowSchemas. */
  SERVER_AS_MANAGER {
    @Override
    Pair remove(Pair pair) {
      var own = pair.real().body().at("/metadata/managedFields").valueStream()
          .filter(entry -> entry.path("subresource").asText().equals("status")
              && entry.path("manager").asText().matches("kube-apiserver|api-priority-and-fairness-config-consumer-v1"))
          .toList();
      return pair.map(answer -> {
        JsonNode body = answer.body().deepCopy();
        if (body.at("/metadata/managedFields") instanceof ArrayNode entries) {
          entries.removeIf(own::contains);
        }
        return answer.with(body);
      });
    }
  },

  /** Kubernetes panics on some invalid CustomResourceDefinitions, and closes the connection. */
  PANIC {
    @Override
    Pair remove(Pair pair) {
      return pair.real().equals(Answer.NONE) && pair.ours().code() == 422 ? new Pair(Answer.NONE, Answer.NONE) : pair;
    }
  },

  /** Kubernetes stores protobuf, which cannot tell an empty list or map from none. */
  EMPTY_LIST {
    @Override
    Pair remove(Pair pair) {
      var ours = pair.ours().with(nullWhereEmpty(pair.real().body(), pair.ours().body().deepCopy()));
      return new Pair(pair.real(), ours).map(answer -> FieldErrors.rewrite(answer, cause -> cause.put("message",
          cause.path("message").asText().replaceFirst("^(\\w+ value): (\\[]|\\{}(?=: supported)): ", "$1: null: "))));
    }
  },

  /** Reviews and token requests are not stored, so Keelson does not compute who manages their fields. */
  UNSTORED_MANAGED_FIELDS {
    @Override
    Pair remove(Pair pair) {
      JsonNode body = pair.real().body().deepCopy();
      if (body.path("kind").asText().matches("\\w+Review|TokenRequest")) {
        ((ObjectNode) body.path("metadata")).remove("managedFields");
      }
      var real = FieldErrors.rewrite(pair.real().with(body), cause -> cause.put("message", cause.path("message")
          .asText().replaceFirst(",\"managedFields\":\\[.*](?=}: must be empty)", "")));
      return new Pair(real, pair.ours());
    }
  },

  /** Programs read such an address as decimal or as octal. Kubernetes 1.34 warns, and refuses it since 1.36. */
  LEADING_ZEROS {
    @Override
    Pair remove(Pair pair) {
      var causes = pair.ours().causes();
      if (causes.valueStream().noneMatch(AcceptedDifference::showsPaddedAddress)) {
        return pair;
      }
      return causes.valueStream().allMatch(AcceptedDifference::showsPaddedAddress) ? new Pair(pair.real(), pair.real())
          : pair.map(answer -> FieldErrors.without(answer, AcceptedDifference::showsPaddedAddress));
    }
  },

  /** Kubernetes tries to create the Service, and allocates nothing for it. */
  STATUS_OF_A_MISSING_SERVICE {
    @Override
    boolean concerns(Request request) {
      return request.path().matches(".*/services/[^/]+/status");
    }

    @Override
    Pair remove(Pair pair) {
      boolean missing = pair.ours().code() == 404 && (pair.real().code() == 201 || pair.real().code() == 422
          || pair.real().message().startsWith("failed to create typed patch"));
      return missing ? new Pair(pair.real(), pair.real()) : pair;
    }
  },

  /** Kubernetes 1.34 does not separate the spec of a ServiceCIDR from its status. */
  SERVICECIDR_STATUS {
    @Override
    boolean concerns(Request request) {
      return request.path().contains("/servicecidrs");
    }

    @Override
    Pair remove(Pair pair) {
      boolean ofSpec = pair.real().isSuccess() && pair.real().body().at("/metadata/managedFields").valueStream()
          .noneMatch(entry -> entry.has("subresource") && entry.path("fieldsV1").has("f:status"));
      boolean owned = pair.real().body().at("/metadata/managedFields").valueStream()
          .anyMatch(entry -> !entry.has("subresource") && entry.path("fieldsV1").has("f:status"));
      return pair.map(answer -> {
        JsonNode body = answer.body().deepCopy();
        if (owned && body.path("metadata") instanceof ObjectNode metadata) {
          metadata.remove("managedFields");
        }
        if ((answer.code() == 201 || ofSpec) && body instanceof ObjectNode fields) {
          fields.remove("status");
        }
        return answer.with(body);
      });
    }
  },

  /** The address goes into the node's NAT rules. */
  HOST_IP {
    @Override
    Pair remove(Pair pair) {
      return pair.withoutOurs(cause -> cause.path("field").asText().matches(".*\\.ports\\[\\d+]\\.hostIP")
          && cause.path("message").asText().contains(": must be a valid IP address"));
    }
  },

  /** A Binding is the only way to store a pod that is invalid in Kubernetes. */
  INVALID_STORED_POD {
    @Override
    boolean concerns(Request request) {
      return request.path().contains("/pods/") && !request.body().toString().contains("nodeName");
    }

    @Override
    boolean follows(List<Request> earlier) {
      return earlier.stream().anyMatch(request -> request.path().endsWith("/binding"));
    }

    @Override
    Pair remove(Pair pair) {
      return pair.withoutReal(cause ->
          FieldErrors.text(cause).matches("(spec\\.nodeName|metadata\\.annotations): Invalid value.*"));
    }
  },

  /** Keelson checks the namespace's label in admission, which follows validation. */
  ADMIN_ACCESS {
    @Override
    Pair remove(Pair pair) {
      return pair.ours().code() != 422 ? pair
          : pair.withoutReal(cause -> FieldErrors.text(cause).contains(".adminAccess: Forbidden: admin access to"));
    }
  },

  /** Kubernetes writes the pod's status, and then deletes the pod. */
  EVICTION_IN_TWO_WRITES {
    @Override
    boolean concerns(Request request) {
      return request.path().endsWith("/eviction");
    }

    @Override
    Pair remove(Pair pair) {
      var real = pair.real();
      if (real.code() == 409 && real.body().path("message").asText().contains(" in the precondition ")
          && pair.ours().code() == 422 && pair.ours().body().at("/details/kind").asText().equals("DeleteOptions")) {
        return new Pair(real, real);
      }
      var warnings = real.warnings().stream().filter(text -> !text.startsWith("299 - \"status.")).toList();
      return new Pair(new Answer(real.code(), warnings, real.body()), pair.ours());
    }
  },

  /** Kubernetes marks the pod as disrupted before it validates the options, and leaves the mark if they are invalid. */
  REFUSED_EVICTION {
    @Override
    boolean follows(List<Request> earlier) {
      return earlier.stream().anyMatch(request -> request.path().endsWith("/eviction"));
    }

    @Override
    Pair remove(Pair pair) {
      JsonNode body = pair.real().body().deepCopy();
      if (!body.path("metadata").has("deletionTimestamp") && body.at("/status/conditions") instanceof ArrayNode all) {
        all.removeIf(condition -> condition.path("reason").asText().equals("EvictionByEvictionAPI"));
        if (all.isEmpty()) {
          body.withObject("/status").remove("conditions");
        }
      }
      return new Pair(pair.real().with(body), pair.ours());
    }
  },

  /** Kubernetes compares the Go structs in an atomic list, where an omitted quantity differs from a stored 0. */
  OMITTED_QUANTITY {
    @Override
    Pair remove(Pair pair) {
      var devices = pair.real().body().at("/spec/devices");
      boolean ofDevice = devices.isArray() && devices.findValuesAsText("value").contains("0");
      boolean omitted = ofDevice || pair.real().body().at("/spec/volumes").findValues("projected").stream()
          .anyMatch(projected -> projected.findValuesAsText("divisor").contains("0"));
      return omitted ? withoutManagersOf(pair, ofDevice ? "f:devices" : "f:sources") : pair;
    }
  },

  /** In later releases the field is omitted if it is empty, and so has no manager. */
  EMPTY_DEVICES {
    @Override
    boolean concerns(Request request) {
      return request.path().contains("/resourceslices")
          && request.body().toString().matches(".*devices\"(,\"value\")?:\\[].*");
    }

    @Override
    Pair remove(Pair pair) {
      return withoutManagersOf(pair, "f:devices");
    }
  },

  /** After a write to a Scale, Kubernetes can list a manager twice. It ignores the first entry. */
  MANAGER_SPLIT_BY_SCALE {
    @Override
    Pair remove(Pair pair) {
      JsonNode body = pair.real().body().deepCopy();
      if (body.at("/metadata/managedFields") instanceof ArrayNode entries) {
        var timed = entries.valueStream().filter(entry -> entry.has("time")).map(AcceptedDifference::manager).toList();
        entries.removeIf(entry -> !entry.has("time") && timed.contains(manager(entry))
            && entry.path("fieldsV1").toString().equals("{\"f:spec\":{\"f:replicas\":{}}}"));
      }
      return new Pair(pair.real().with(body), pair.ours());
    }
  },

  /** Kubernetes refuses the empty list in JSON, and applies the default to it in protobuf. */
  EMPTY_SCALING_POLICIES {
    @Override
    boolean concerns(Request request) {
      return request.path().contains("/horizontalpodautoscalers");
    }

    @Override
    Pair remove(Pair pair) {
      return pair.withoutReal(cause ->
          FieldErrors.text(cause).endsWith(".policies: Required value: must specify at least one Policy"));
    }
  },

  /** Kubernetes allows an empty policy, which is neither of the two that exist. */
  EMPTY_RECLAIM_POLICY {
    @Override
    boolean concerns(Request request) {
      return request.body().toString().matches(".*reclaimPolicy\"(,\"value\")?:\"\".*");
    }

    @Override
    Pair remove(Pair pair) {
      JsonNode body = pair.real().body().deepCopy();
      if (body.path("reclaimPolicy").asText("absent").isEmpty()) {
        ((ObjectNode) body).put("reclaimPolicy", "Delete");
      }
      return new Pair(pair.real().with(body), pair.ours())
          .withoutReal(cause -> FieldErrors.text(cause).startsWith("reclaimPolicy: Forbidden: updates"));
    }
  },

  /** Kubernetes compares the Go structs, where an empty value differs from a stored nil. */
  GENERATION_OF_AN_EMPTY_VALUE {
    @Override
    boolean concerns(Request request) {
      return request.path().matches(".*(webhookconfigurations|networkpolicies)/.*")
          && Stream.of(":\"\"", ":[]", ":{}", ":null}").anyMatch(request.body().toString()::contains);
    }

    @Override
    Pair remove(Pair pair) {
      JsonNode body = pair.real().body().deepCopy();
      if (body.at("/metadata/generation").asInt() == pair.ours().body().at("/metadata/generation").asInt() + 1) {
        ((ObjectNode) body.path("metadata")).set("generation", pair.ours().body().at("/metadata/generation"));
      }
      return new Pair(pair.real().with(body), pair.ours());
    }
  },

  /** Kubernetes makes volumes of a StatefulSet's claim templates in the order of a Go map. */
  CLAIM_VOLUME_INDEX {
    @Override
    boolean concerns(Request request) {
      return request.body().toString().contains("volumeClaimTemplates");
    }

    @Override
    Pair remove(Pair pair) {
      return pair.map(answer -> FieldErrors.rewrite(answer, cause -> cause.put("field", cause.path("field").asText()
          .replaceFirst("(?<=spec\\.volumes\\[)\\d+(?=]\\.(name|persistentVolumeClaim\\.claimName)$)", ""))));
    }
  },

  /** Both round a pod's overhead, which must equal that of its class. */
  ROUNDED_OVERHEAD {
    @Override
    Pair remove(Pair pair) {
      JsonNode body = pair.real().body().deepCopy();
      if (body.at("/overhead/podFixed") instanceof ObjectNode amounts) {
        amounts.properties().stream().filter(amount -> amount.getValue().asText().matches("[1-9]\\d{0,2}[un]"))
            .forEach(amount -> amount.setValue(amounts.textNode("1m")));
      }
      return new Pair(pair.real().with(body), pair.ours());
    }
  },

  /** Kubernetes confuses the old and the new template of a ReplicationController. */
  WARNING_OF_THE_OLD_TEMPLATE {
    @Override
    boolean concerns(Request request) {
      return request.path().matches(".*/replicationcontrollers/[^/]+")
          && request.body().toString().contains("template");
    }

    @Override
    Pair remove(Pair pair) {
      return pair.real().code() != 200 ? pair : pair.map(answer -> answer.withoutWarnings("spec.template."));
    }
  },

  /** Kubernetes fails to track a write that it accepts although it does not match the schema. */
  LOST_MANAGERS {
    @Override
    Pair remove(Pair pair) {
      JsonNode body = pair.ours().body().deepCopy();
      if (body.path("kind").asText().matches("Custom\\d+|ServiceAccount|FlowSchema|PriorityLevelConfiguration")
          && !pair.real().body().path("metadata").has("managedFields")) {
        ((ObjectNode) body.path("metadata")).remove("managedFields");
      }
      return new Pair(pair.real(), pair.ours().with(body));
    }
  },

  /** Kubernetes stores the field, and hides it in some responses. */
  TRAFFIC_POLICY_OF_AN_EXTERNAL_NAME {
    @Override
    Pair remove(Pair pair) {
      return pair.map(answer -> {
        JsonNode body = answer.body().deepCopy();
        if (body.at("/spec/type").asText().equals("ExternalName")) {
          ((ObjectNode) body.path("spec")).remove("internalTrafficPolicy");
        }
        return answer.with(body);
      });
    }
  },

  /** Kubernetes returns the user that the client itself has put into the status. */
  USER_OF_A_REFUSED_TOKEN {
    @Override
    Pair remove(Pair pair) {
      JsonNode body = pair.real().body().deepCopy();
      if (body.path("kind").asText().equals("TokenReview") && !body.at("/status/authenticated").asBoolean()) {
        body.withObject("/status").putObject("user");
      }
      return new Pair(pair.real().with(body), pair.ours());
    }
  },

  /** Kubernetes 1.34 then ignores the resources of the containers. */
  QOS_OF_EMPTY_POD_RESOURCES {
    @Override
    Pair remove(Pair pair) {
      return pair.ours().body().at("/spec/resources").equals(Json.object())
          && pair.real().body().at("/status/qosClass").asText().equals("BestEffort") ? withRealQos(pair) : pair;
    }
  },

  /** Kubernetes lets the creator of a pod choose its class, whatever its resources are. */
  QOS_FROM_THE_CLIENT {
    @Override
    boolean concerns(Request request) {
      return request.body().path("status").has("qosClass");
    }

    @Override
    Pair remove(Pair pair) {
      return pair.real().code() == 201 ? withRealQos(pair) : pair;
    }
  },

  /** Kubernetes fails to look up the class. */
  EMPTY_RUNTIME_CLASS {
    @Override
    boolean concerns(Request request) {
      return request.body().at("/spec/runtimeClassName").asText("absent").isEmpty();
    }

    @Override
    Pair remove(Pair pair) {
      return pair.real().message().equals("resource name may not be empty") ? new Pair(pair.real(), pair.real()) : pair;
    }
  },

  /** Kubernetes compares the objects before it prunes an applied field, and before 2.0 becomes 2. */
  GENERATION_OF_AN_UNSTORED_CHANGE {
    @Override
    boolean concerns(Request request) {
      var body = request.body().toString();
      boolean pruned = Stream.of("\"unknown\"", "{\"a\":1}", ":null").anyMatch(body::contains);
      return request.path().contains("/samples/")
          && (body.matches(".*\\d\\.0[,}\\]].*") || (pruned && request.contentType().equals(Request.APPLY)));
    }

    @Override
    Pair remove(Pair pair) {
      return GENERATION_OF_AN_EMPTY_VALUE.remove(pair);
    }
  },

  /** Releases after 1.36 discard these fields too. */
  CREATED_AS_DELETED {
    @Override
    boolean concerns(Request request) {
      return request.contentType().equals(Request.APPLY);
    }

    @Override
    Pair remove(Pair pair) {
      JsonNode body = pair.real().body().deepCopy();
      if (pair.real().code() == 201 && body.path("metadata") instanceof ObjectNode metadata) {
        metadata.remove(List.of("deletionTimestamp", "deletionGracePeriodSeconds"));
      }
      return new Pair(pair.real().with(body), pair.ours());
    }
  },

  /** Kubernetes overlooks requests or limits that a container did not have at all. */
  RESIZE_OF_OTHER_RESOURCES {
    @Override
    boolean concerns(Request request) {
      return request.path().endsWith("/resize");
    }

    @Override
    Pair remove(Pair pair) {
      boolean other = pair.real().body().path("spec").findValues("resources").stream().flatMap(JsonNode::valueStream)
          .flatMap(JsonNode::propertyStream).anyMatch(amount -> !amount.getKey().matches("cpu|memory"));
      return !other ? pair
          : pair.withoutOurs(cause -> FieldErrors.text(cause).startsWith("spec: Forbidden: only cpu and memory"));
    }
  },

  /** Kubernetes refuses the empty value in JSON, and cannot see it in protobuf. */
  EMPTY_FORBIDDEN_FIELD {
    @Override
    boolean concerns(Request request) {
      return request.body().toString()
          .matches(".*(ports|resizePolicy|claims|limits|requests|supplementalGroups)\"(,\"value\")?:(\\[]|\\{}).*");
    }

    @Override
    Pair remove(Pair pair) {
      var named = pair.ours().causes().findValuesAsText("field");
      return pair.withoutReal(cause -> !named.contains(cause.path("field").asText()) && cause.path("message").asText()
          .matches("Forbidden: .* be set for (an Ephemeral Container|Resources at pod-level|a windows pod)"));
    }
  },

  /** Kubernetes compares the Go structs in an atomic list, where an empty value differs from a stored nil. */
  EMPTY_VALUE_IN_AN_ATOMIC_LIST {
    @Override
    boolean concerns(Request request) {
      return updatesBuiltInKind(request) && Stream.of(":[]", ":{}").anyMatch(request.body().toString()::contains);
    }

    @Override
    Pair remove(Pair pair) {
      return withoutManagersOfOneList(pair, _ -> true);
    }
  },

  /** Kubernetes takes an atomic list for changed if it has a quantity such as 128Mi, whose number is divisible by 8. */
  QUANTITY_IN_AN_ATOMIC_LIST {
    @Override
    boolean concerns(Request request) {
      return updatesBuiltInKind(request);
    }

    @Override
    Pair remove(Pair pair) {
      return withoutManagersOfOneList(pair, list -> BINARY_QUANTITY.matcher(list.toString()).results()
          .anyMatch(quantity -> Long.parseLong(quantity.group(1)) % 8 == 0));
    }
  },

  /** Kubernetes validates them only in the next update of the object, which it then refuses. */
  EMBEDDED_RESOURCE_IN_STATUS {
    @Override
    boolean concerns(Request request) {
      return request.path().matches(".*/samples/[^/]+/status");
    }

    @Override
    Pair remove(Pair pair) {
      Predicate<JsonNode> embedded =
          cause -> cause.path("field").asText().matches("status\\..*\\.(apiVersion|kind|metadata\\.name)");
      // A missing field keeps the rules from running, so that the other errors differ as well.
      return pair.ours().causes().valueStream().filter(embedded)
          .anyMatch(cause -> cause.toString().contains("Required"))
          ? new Pair(pair.real(), pair.real()) : pair.withoutOurs(embedded);
    }
  };

  private static final Pattern PADDED_ADDRESS =
      Pattern.compile("Invalid value: \" ?(?=[\\d.]*\\b0\\d)\\d+(\\.\\d+){3}(/\\d+)?\": ");
  private static final Pattern BINARY_QUANTITY = Pattern.compile("\"(\\d{1,9})[KMG]i\"");
  private static final Pattern OWNED_LEAF = Pattern.compile("\"f:(\\w+)\":\\{}");
  private static final Pattern GO_STRUCT = Pattern.compile("\\w+ value: \\[?\\{(.*?[,{])?\"[A-Z][a-z]\\w*\":");

  record Pair(Answer real, Answer ours) {
    Pair map(UnaryOperator<Answer> change) {
      return new Pair(change.apply(real), change.apply(ours));
    }

    /** Without errors that only Keelson reports. If it has no others, the real server must have accepted. */
    Pair withoutOurs(Predicate<JsonNode> extra) {
      if (ours.causes().valueStream().noneMatch(extra) || real.causes().valueStream().anyMatch(extra)) {
        return this;
      }
      return real.isSuccess() && ours.causes().valueStream().allMatch(extra) ? new Pair(real, real)
          : new Pair(real, FieldErrors.without(ours, extra));
    }

    Pair withoutReal(Predicate<JsonNode> extra) {
      return swapped().withoutOurs(extra).swapped();
    }

    /** Without the errors of the fields that both name. */
    Pair withoutCommonFields() {
      var common = new HashSet<>(real.causes().findValuesAsText("field"));
      common.retainAll(ours.causes().findValuesAsText("field"));
      return map(answer -> FieldErrors.without(answer, cause -> common.contains(cause.path("field").asText())));
    }

    private Pair swapped() {
      return new Pair(/* real= */ ours, /* ours= */ real);
    }

    boolean agrees() {
      return real.equals(ours);
    }
  }

  abstract Pair remove(Pair pair);

  boolean concerns(Request request) {
    return true;
  }

  /** Whether the requests of the episode, up to the current one, can cause the difference. */
  boolean follows(List<Request> earlier) {
    return true;
  }

  private static List<JsonNode> manager(JsonNode entry) {
    return Stream.of("manager", "operation", "subresource").map(entry::path).toList();
  }

  /** Gives Keelson's pod the class of the real one. */
  private static Pair withRealQos(Pair pair) {
    JsonNode body = pair.ours().body().deepCopy();
    var real = pair.real().body().at("/status/qosClass").asText();
    if (body.path("status").has("qosClass")) {
      body.withObject("/status").put("qosClass", real);
    }
    return new Pair(pair.real(), pair.ours().with(body));
  }

  private static boolean updatesBuiltInKind(Request request) {
    return request.method().matches("PUT|PATCH") && !request.contentType().equals(Request.APPLY)
        && !request.path().contains("/samples/");
  }

  /** Changes nothing unless the managers of one such atomic list of structs are the only difference. */
  private static Pair withoutManagersOfOneList(Pair pair, Predicate<JsonNode> affected) {
    var body = pair.real().body();
    return OWNED_LEAF.matcher(body.at("/metadata/managedFields").toString()).results().map(leaf -> leaf.group(1))
        .filter(name -> body.findValues(name).stream().anyMatch(affected.and(list -> list.path(0).isObject())))
        .map(name -> withoutManagersOf(pair, "f:" + name)).filter(Pair::agrees).findFirst().orElse(pair);
  }

  private static Pair withoutManagersOf(Pair pair, String field) {
    return pair.map(answer -> {
      JsonNode body = answer.body().deepCopy();
      if (body.at("/metadata/managedFields") instanceof ArrayNode entries) {
        entries.removeIf(entry -> removeOwned(entry.path("fieldsV1"), field));
      }
      return answer.with(body);
    });
  }

  private static boolean showsPaddedAddress(JsonNode cause) {
    return PADDED_ADDRESS.matcher(cause.path("message").asText()).lookingAt();
  }

  /** Removes a field from a set of managed fields, and the parents that had no other. Returns whether none is left. */
  private static boolean removeOwned(JsonNode fields, String name) {
    if (!(fields instanceof ObjectNode set) || set.isEmpty()) {
      return false;
    }
    set.properties().removeIf(field -> field.getKey().equals(name) || removeOwned(field.getValue(), name));
    return set.isEmpty();
  }

  /** Changes {@code ours} in place. */
  private static JsonNode nullWhereEmpty(JsonNode real, JsonNode ours) {
    if (real.isNull() && ours.isContainerNode() && ours.isEmpty()) {
      return real;
    }
    if (ours instanceof ObjectNode object) {
      object.properties().forEach(entry -> entry.setValue(nullWhereEmpty(real.path(entry.getKey()), entry.getValue())));
    }
    for (int i = 0; ours instanceof ArrayNode items && i < items.size(); i++) {
      items.set(i, nullWhereEmpty(real.path(i), items.get(i)));
    }
    return ours;
  }

  /** As the documentation names it. */
  String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
