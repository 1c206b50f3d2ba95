package dev.keelson.orchestrator.endpoint.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.query.Listing;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.InProcessCall;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.kind.BuiltInKind;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.request.ResponseFormat;
import dev.keelson.orchestrator.request.ResponseFormat.Encoding;
import dev.keelson.orchestrator.request.ResponseFormat.Form;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.table.PartialMetadata;
import dev.keelson.orchestrator.table.TableConverter;
import dev.keelson.orchestrator.types.meta.v1.ListMeta;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Writes objects in the form that the client requests: complete, as a table, or only their metadata. */
public final class Presenter {
  /** A list is streamed to its client, but held in memory for an audit event. */
  private static final int AUDITED_LIST_BYTES_MAX = 4 << 20;

  private interface Body {
    void write(OutputStream out) throws IOException;
  }

  private final InstantSource clock;

  public Presenter(InstantSource clock) {
    this.clock = clock;
  }

  /** Responds with one object, which is given in its stored version. */
  public void replyObject(ApiCall call, ServedVersion served, int status, ObjectNode stored) {
    call.reply(status, toForm(served, served.acceptance(call), stored));
  }

  /** Responds with a cached object, without parsing it if the client's format allows that. */
  public void replyEntry(ApiCall call, ServedVersion served, Entry entry) {
    var acceptance = served.acceptance(call);
    if (!canSendAsCached(acceptance, served) || AuditContext.current().records(AuditLevel.REQUEST_RESPONSE)) {
      replyObject(call, served, 200, entry.tree());
    } else if (acceptance.encoding() == Encoding.PROTOBUF) {
      call.replyBytes(200, acceptance.contentType(), new EntryMessages(served.resource()).enveloped(entry));
    } else {
      call.replyBytes(200, acceptance.contentType(), JsonText.line(entry.bytes()));
    }
  }

  /** Converts an object from its stored version to the version and form that the client requests. */
  public JsonNode toForm(ServedVersion served, ResponseFormat format, ObjectNode stored) {
    var object = served.fromStored(stored);
    return switch (format.form()) {
      case WHOLE -> object;
      case TABLE -> table(served, format, List.of(object), tableMetadata(object));
      case METADATA -> PartialMetadata.of(object);
    };
  }

  public void list(ApiCall call, ServedVersion served, Listing listing) {
    var acceptance = served.acceptance(call);
    if (canSendAsCached(acceptance, served)) {
      if (AuditContext.current().records(AuditLevel.REQUEST_RESPONSE)) {
        audit(served, acceptance, listing);
      } else if (call.http() instanceof InProcessCall local && local.takesSharedTrees()) {
        var list = (ObjectNode) list(served, acceptance, metadata(listing), List.of());
        var items = list.putArray("items");
        listing.items().forEach(entry -> items.add(entry.shared()));
        call.reply(200, list);
        return;
      }
      stream(call, acceptance, body(served.resource(), acceptance, listing));
      return;
    }
    listConverted(call, served, acceptance, listing);
  }

  /** A short list is never streamed, so that it gets an error status if it fails, and is compressed only if useful. */
  private void listConverted(ApiCall call, ServedVersion served, ResponseFormat acceptance, Listing listing) {
    var bounded = new BoundedList<Entry>(Runtime.getRuntime().maxMemory(), Entry::length, batch -> list(served,
        acceptance, metadata(listing), served.versions().fromStored(batch.stream().map(Entry::tree).toList())));
    if (!canStreamRows(call, acceptance, served)) {
      call.reply(200, bounded.of(listing.items()));
      return;
    }
    var rest = listing.items().iterator();
    var first = bounded.nextBatch(rest);
    if (!rest.hasNext()) {
      call.reply(200, bounded.of(first));
      return;
    }
    var rows = new JsonRowsWriter(bounded.of(List.of()), row(served, acceptance));
    stream(call, acceptance, out -> rows.write(first, rest, out));
  }

  private Function<Entry, JsonNode> row(ServedVersion served, ResponseFormat format) {
    if (format.form() == Form.METADATA) {
      return entry -> PartialMetadata.of(entry.tree());
    }
    var tables = tables(served.resource());
    var now = clock.instant();
    return entry -> tables.row(entry.tree(), format.include(), now);
  }

  private void audit(ServedVersion served, ResponseFormat format, Listing listing) {
    var entries = new ArrayList<Entry>();
    long bytes = 0;
    for (var entry : listing.items()) {
      bytes += entry.length();
      if (bytes > AUDITED_LIST_BYTES_MAX) {
        AuditContext.current().responseTooLarge();
        return;
      }
      entries.add(entry);
    }
    AuditContext.current().responseObject(
        list(served, format, metadata(listing), entries.stream().map(Entry::tree).toList()));
  }

  /** Builds a list or table from objects that are already in the client's version. */
  public JsonNode list(ServedVersion served, ResponseFormat format, ObjectNode metadata, List<ObjectNode> objects) {
    if (format.form() == Form.TABLE) {
      return table(served, format, objects, metadata);
    }
    boolean partial = format.form() == Form.METADATA;
    var list = JsonNodeFactory.instance.objectNode()
        .put("kind", partial ? "PartialObjectMetadataList" : served.resource().listKind())
        .put("apiVersion", partial ? PartialMetadata.VERSION : served.resource().version().toString());
    list.set("metadata", metadata);
    var items = list.putArray("items");
    for (var object : objects) {
      items.add(partial ? PartialMetadata.of(object) : item(served, object));
    }
    return list;
  }

  /** As in Kubernetes, list items omit kind and apiVersion, except for custom resources. */
  private static JsonNode item(ServedVersion served, ObjectNode object) {
    return served.resource().isCustom() ? object : object.without(List.of("kind", "apiVersion"));
  }

  private ObjectNode table(ServedVersion served, ResponseFormat format, List<ObjectNode> objects, JsonNode metadata) {
    return tables(served.resource()).table(metadata, objects, format.include(), clock.instant());
  }

  private static TableConverter tables(Resource resource) {
    return resource.custom().map(custom -> TableConverter.custom(custom.printerColumns()))
        .orElseGet(() -> BuiltInKind.of(resource).table());
  }

  /** Returns the metadata of a table with a single object. */
  private static ObjectNode tableMetadata(ObjectNode object) {
    return ListMeta.empty().setResourceVersion(Metadata.resourceVersion(object)).tree();
  }

  public static ObjectNode metadata(Listing listing) {
    var metadata = ListMeta.empty().setResourceVersion(String.valueOf(listing.revision()))
        .setContinue(listing.continueToken()).omitEmpty();
    listing.remaining().ifPresent(metadata::setRemainingItemCount);
    return metadata.tree();
  }

  private static void stream(ApiCall call, ResponseFormat acceptance, Body body) {
    try {
      var out = call.stream(200, acceptance.contentType());
      body.write(out);
      AuditContext.current().responseEnding();
      out.close();
    } catch (IOException disconnected) {
      call.abortStream();
      throw new UncheckedIOException(disconnected);
    } catch (RuntimeException failed) {
      call.abortStream();
      throw failed;
    }
  }

  private static Body body(Resource resource, ResponseFormat acceptance, Listing listing) {
    if (acceptance.encoding() == Encoding.PROTOBUF) {
      return new ProtobufListWriter(resource, metadata(listing), listing.items())::write;
    }
    return out -> new JsonListWriter(resource, metadata(listing)).write(listing.items(), out);
  }

  /** A conversion can fail, which the client must learn from the status. An audit event needs the whole response. */
  private static boolean canStreamRows(ApiCall call, ResponseFormat acceptance, ServedVersion served) {
    return acceptance.encoding() == Encoding.JSON && !acceptance.pretty() && !served.isConverted()
        && !(call.http() instanceof InProcessCall) && !AuditContext.current().records(AuditLevel.REQUEST_RESPONSE);
  }

  private static boolean canSendAsCached(ResponseFormat acceptance, ServedVersion served) {
    boolean plain = switch (acceptance.encoding()) {
      case JSON -> !acceptance.pretty();
      case PROTOBUF -> true;
      case YAML -> false;
    };
    return plain && acceptance.form() == Form.WHOLE && !served.isConverted();
  }
}
