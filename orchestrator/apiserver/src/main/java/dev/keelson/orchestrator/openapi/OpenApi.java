package dev.keelson.orchestrator.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Provides the OpenAPI documents. Each is built on first use and cached until its resources change. Thread-safe. */
public final class OpenApi {
  /** The type in responses. Clients request it with an {@code @} before {@code v1.0}, which Go cannot parse. */
  private static final String PROTOBUF = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";

  private static final String JSON = "application/json";

  private final Supplier<Registry> registry;
  private final Supplier<List<AggregatedDocument>> aggregated;
  private final Schema schema;
  private final byte[] descriptions;
  private final Fingerprint fingerprint;
  private final Map<String, EncodedDocument> documents = new ConcurrentHashMap<>();

  private OpenApi(
      Supplier<Registry> registry, Supplier<List<AggregatedDocument>> aggregated, Schema schema, byte[] descriptions) {
    this.registry = registry;
    this.aggregated = aggregated;
    this.schema = schema;
    this.descriptions = descriptions;
    this.fingerprint = new Fingerprint(schema.table(), descriptions, Enumerations.read());
  }

  /** Creates an instance with the bundled descriptions, and the documents of aggregated servers. */
  public static OpenApi of(Supplier<Registry> registry, Supplier<List<AggregatedDocument>> aggregated, Schema schema) {
    return new OpenApi(registry, aggregated, schema, Descriptions.read());
  }

  /** Returns the documents for the resources of another registry. */
  public OpenApi withRegistry(Supplier<Registry> other) {
    return new OpenApi(other, aggregated, schema, descriptions);
  }

  /** Returns {@code /openapi/v3}, the index of the documents. */
  public EncodedDocument v3Index() {
    return cachedDocument("v3", JSON, all(), aggregatedHashes(), out -> out.write(index()));
  }

  /** Returns the document at a path below {@code /openapi/v3/}, such as {@code apis/apps/v1}, if it exists. */
  public Optional<EncodedDocument> v3(String path) {
    return registry.get().versions().stream().filter(version -> version.path().equals(path)).findFirst()
        .map(this::v3Document);
  }

  /** Returns {@code /openapi/v2} as JSON. */
  public EncodedDocument v2() {
    return cachedDocument("v2", JSON, all(), aggregatedHashes(),
        out -> JsonDocument.write(v2Document(), Dialect.V2, out));
  }

  /** Returns {@code /openapi/v2} as protobuf, the only form that kubectl asks for. */
  public EncodedDocument v2Protobuf() {
    return cachedDocument("v2.pb", PROTOBUF, all(), aggregatedHashes(), out -> Gnostic.write(v2Document(), out));
  }

  private EncodedDocument v3Document(GroupVersion version) {
    var resources = registry.get().of(version);
    return cachedDocument(version.path(), JSON, resources, "", out -> JsonDocument.write(
        new V3Document(schema, Descriptions.of(descriptions)).of(resources), Dialect.V3, out));
  }

  private Document v2Document() {
    return new V2Document(schema, Descriptions.of(descriptions)).of(all(), aggregated.get());
  }

  /** Returns a text that changes whenever the document of an aggregated server does. */
  private String aggregatedHashes() {
    return aggregated.get().stream().map(each -> each.version() + each.hash() + each.v2().digest())
        .collect(Collectors.joining());
  }

  private byte[] index() {
    var index = JsonNodeFactory.instance.objectNode();
    var paths = index.putObject("paths");
    var now = registry.get();
    for (var version : now.versions()) {
      var hash = fingerprint.of(now.of(version), "");
      paths.putObject(version.path())
          .put("serverRelativeURL", "/openapi/v3/" + version.path() + "?hash=" + hash);
    }
    for (var each : aggregated.get()) {
      if (!each.hash().isEmpty()) {
        paths.putObject(each.version().path())
            .put("serverRelativeURL", "/openapi/v3/" + each.version().path() + "?hash=" + each.hash());
      }
    }
    return JsonText.compact(index);
  }

  private EncodedDocument cachedDocument(String name, String contentType, List<Resource> resources, String more,
      EncodedDocument.Body body) {
    var hash = fingerprint.of(resources, more);
    return documents.compute(name, (_, cached) ->
        cached != null && cached.hash().equals(hash) ? cached : new EncodedDocument(contentType, hash, body));
  }

  private List<Resource> all() {
    return registry.get().all().toList();
  }
}
