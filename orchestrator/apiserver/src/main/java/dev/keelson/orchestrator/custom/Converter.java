package dev.keelson.orchestrator.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admissionregistration.v1.WebhookClientConfig;
import dev.keelson.orchestrator.types.apiextensions.v1.ConversionReview;
import dev.keelson.orchestrator.types.apiextensions.v1.WebhookConversion;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.webhook.WebhookCaller;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Converts custom resources between the versions of their CRD. Only the apiVersion changes, unless the CRD has a
 * conversion webhook (ConversionReview).
 */
public final class Converter {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
  /** The metadata fields that a conversion webhook may change. */
  private static final List<String> MUTABLE_METADATA = List.of(ObjectMeta.LABELS_FIELD, ObjectMeta.ANNOTATIONS_FIELD);

  private static final List<Map.Entry<String, Function<ApiObject, String>>> IDENTITY = List.of(
      Map.entry("kind", ApiObject::kind), Map.entry("name", ApiObject::name),
      Map.entry("namespace", ApiObject::namespace), Map.entry("UID", ApiObject::uid));

  private final WebhookCaller caller;
  private final Supplier<String> ids;

  /** @param ids generates the UIDs of ConversionReviews */
  public Converter(WebhookCaller caller, Supplier<String> ids) {
    this.caller = caller;
    this.ids = ids;
  }

  /**
   * Converts objects to the version of a resource, keeping their order, and prunes the fields that this version lacks.
   * May change the given objects.
   */
  public List<ObjectNode> convert(List<ObjectNode> objects, Resource to) {
    var apiVersion = to.version().toString();
    var hadVersion = objects.stream().map(object -> hasVersion(object, apiVersion)).toList();
    var converted = convert(to.custom().orElseThrow(), objects, apiVersion);
    return IntStream.range(0, converted.size())
        .mapToObj(i -> hadVersion.get(i) ? converted.get(i) : Codec.pruned(converted.get(i), to.shape())).toList();
  }

  /** Converts objects without pruning them. */
  public List<ObjectNode> convert(CrdVersion custom, List<ObjectNode> objects, String apiVersion) {
    if (!custom.hasConversionWebhook()) {
      objects.forEach(object -> object.put("apiVersion", apiVersion));
      return objects;
    }
    var others = objects.stream().filter(object -> !hasVersion(object, apiVersion)).toList();
    if (others.isEmpty()) {
      return objects;
    }
    var converted = callWebhook(custom.conversion().webhook(), others, apiVersion).iterator();
    return objects.stream().map(object -> hasVersion(object, apiVersion) ? object : converted.next()).toList();
  }

  private static boolean hasVersion(ObjectNode object, String apiVersion) {
    return ApiObject.of(object).apiVersion().equals(apiVersion);
  }

  private List<ObjectNode> callWebhook(WebhookConversion webhook, List<ObjectNode> objects, String apiVersion) {
    var version = webhook.conversionReviewVersions().stream()
        .filter(each -> each.equals("v1") || each.equals("v1beta1")).findFirst().orElse("v1");
    var review = ConversionReview.empty().setKind("ConversionReview").setApiVersion("apiextensions.k8s.io/" + version);
    review.editRequest().setUid(ids.get()).setDesiredAPIVersion(apiVersion).editObjects().addAll(objects);
    var client = WebhookClientConfig.of(webhook.clientConfig().json()); // admission's type has the same fields
    try {
      var response = ConversionReview.of(caller.call(client, review.json(), CALL_TIMEOUT)).response();
      var result = response.result();
      if (version.equals("v1") && response.hasUid() && !response.uid().equals(review.request().uid())) {
        throw new CallFailed("expected response.uid=%s, got %s".formatted(
            GoQuote.quote(review.request().uid()), GoQuote.quote(response.uid())));
      }
      if (!result.status().equals("Success")) {
        throw new CallFailed(result.hasMessage() ? result.message() : "no reason was given");
      }
      return checkConverted(objects, response.convertedObjects().json(), apiVersion);
    } catch (CallFailed failed) {
      var first = ApiObject.of(objects.getFirst());
      throw Refusals.internal("conversion webhook for %s, Kind=%s failed: %s".formatted(
          first.apiVersion(), first.kind(), failed.getMessage()));
    }
  }

  private static List<ObjectNode> checkConverted(List<ObjectNode> objects, JsonNode returnedObjects, String apiVersion)
      throws CallFailed {
    if (returnedObjects.size() != objects.size()) {
      throw new CallFailed("returned " + returnedObjects.size() + " objects, expected " + objects.size());
    }
    var converted = new ArrayList<ObjectNode>();
    for (int i = 0; i < objects.size(); i++) {
      if (!(returnedObjects.get(i) instanceof ObjectNode fromWebhook) || !hasVersion(fromWebhook, apiVersion)) {
        throw new CallFailed("the converted object at index " + i + " is not in version " + apiVersion);
      }
      checkIdentity(ApiObject.of(objects.get(i)), ApiObject.of(fromWebhook), i);
      converted.add(withMetadataOf(objects.get(i), fromWebhook));
    }
    return converted;
  }

  /** A webhook that mixes up its objects would otherwise give one the content of another. */
  private static void checkIdentity(ApiObject object, ApiObject fromWebhook, int index) throws CallFailed {
    for (var part : IDENTITY) {
      var sent = part.getValue().apply(object);
      var returned = part.getValue().apply(fromWebhook);
      if (!sent.equals(returned)) {
        throw new CallFailed("the converted object at index %d must have the same %s: %s != %s"
            .formatted(index, part.getKey(), sent, returned));
      }
    }
  }

  private static ObjectNode withMetadataOf(ObjectNode object, ObjectNode fromWebhook) {
    var metadata = Metadata.of(object).deepCopy();
    for (var field : MUTABLE_METADATA) {
      var value = fromWebhook.path("metadata").path(field);
      if (value.isObject()) {
        metadata.set(field, value);
      } else {
        metadata.remove(field);
      }
    }
    return fromWebhook.set("metadata", metadata);
  }
}
