package dev.keelson.orchestrator.request;

import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.value.Memo;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The response format that a client requests. Negotiation throws a 406 refusal if no format is acceptable.
 *
 * @param include the default, until {@link #withTableOptions} has read it
 */
public record ResponseFormat(Encoding encoding, Form form, boolean pretty, Include include) {
  private static final String JSON = "application/json";
  private static final String YAML = "application/yaml";
  private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
  private static final String WATCH = ";stream=watch";
  private static final Set<String> ANYTHING = Set.of("*/*", "application/*");
  private static final Set<String> VERSIONS = Set.of("", "v1", "v1beta1");

  private static final Memo<List<ResponseFormat>> OFFERS = new Memo<>(ResponseFormat::offers);

  public enum Encoding {
    JSON,
    YAML,
    PROTOBUF
  }

  /** The representation of an object: complete, as a Table, or as PartialObjectMetadata. */
  public enum Form {
    WHOLE,
    TABLE,
    METADATA
  }

  /** How much of the object goes with its row in a table ({@code includeObject}). */
  public enum Include {
    NONE,
    METADATA,
    OBJECT
  }

  public ResponseFormat(Encoding encoding, Form form, boolean pretty) {
    this(encoding, form, pretty, Include.METADATA);
  }

  /** Adds the options of a table, or throws a refusal with status 400. Other forms ignore them. */
  public ResponseFormat withTableOptions(Query query) {
    return form == Form.TABLE ? new ResponseFormat(encoding, form, pretty, include(query.text("includeObject"))) : this;
  }

  private static Include include(String includeObject) {
    return switch (includeObject) {
      case "None" -> Include.NONE;
      case "Metadata", "" -> Include.METADATA;
      case "Object" -> Include.OBJECT;
      default -> throw Refusals.badRequest("Unable to convert to Table as requested: includeObject: Invalid value: \""
          + includeObject + "\": must be 'Metadata', 'Object', 'None', or empty");
    };
  }

  /** Negotiates the format of a response that has no protobuf encoding. */
  public static ResponseFormat of(HttpCall call) {
    return find(call, offer -> offer.encoding() != Encoding.PROTOBUF)
        .orElseThrow(() -> Refusals.notAcceptable(List.of(JSON, YAML, JSON + WATCH)));
  }

  /** Negotiates the format for a built-in type. Tables have no protobuf. */
  public static ResponseFormat ofBuiltIn(HttpCall call) {
    return find(call, offer -> offer.encoding() != Encoding.PROTOBUF || offer.form() != Form.TABLE)
        .orElseThrow(ResponseFormat::refusal);
  }

  /** Negotiates the format for a custom type, where only PartialObjectMetadata has protobuf. */
  public static ResponseFormat ofCustom(HttpCall call) {
    return find(call, offer -> offer.encoding() != Encoding.PROTOBUF || offer.form() == Form.METADATA)
        .orElseThrow(ResponseFormat::refusal);
  }

  /** Negotiates the format for a watch of a custom type, whose events have no YAML. */
  public static ResponseFormat ofCustomWatch(HttpCall call) {
    return find(call, offer -> offer.encoding() == Encoding.JSON
        || (offer.encoding() == Encoding.PROTOBUF && offer.form() == Form.METADATA))
        .orElseThrow(() -> Refusals.notAcceptable(List.of(JSON + WATCH, PROTOBUF + WATCH)));
  }

  /** Negotiates the format for a response without metadata, which has no Table or metadata form. */
  public static ResponseFormat ofWhole(HttpCall call) {
    return find(call, offer -> offer.form() == Form.WHOLE).orElseThrow(ResponseFormat::refusal);
  }

  /** Negotiates the format of an error. Never fails, but falls back to JSON. */
  public static ResponseFormat ofError(HttpCall call) {
    return find(call, _ -> true)
        .map(offer -> new ResponseFormat(offer.encoding(), Form.WHOLE, offer.pretty()))
        .orElseGet(() -> new ResponseFormat(Encoding.JSON, Form.WHOLE, isPretty(call)));
  }

  private static Optional<ResponseFormat> find(HttpCall call, Predicate<ResponseFormat> available) {
    for (var offer : OFFERS.of(call.header("accept").orElse(""))) {
      if (available.test(offer)) {
        return Optional.of(isPretty(call) ? new ResponseFormat(offer.encoding(), offer.form(), true) : offer);
      }
    }
    return Optional.empty();
  }

  private static List<ResponseFormat> offers(String header) {
    var ranges = header.isBlank() ? List.of(MediaRange.parseClause(JSON)) : MediaRange.of(header);
    return ranges.stream().flatMap(range -> offer(range).stream()).toList();
  }

  private static Refusal refusal() {
    return Refusals.notAcceptable(List.of(JSON, YAML, PROTOBUF, JSON + WATCH, PROTOBUF + WATCH));
  }

  private static Optional<ResponseFormat> offer(MediaRange range) {
    var encoding = switch (range.type()) {
      case JSON -> Encoding.JSON;
      case YAML -> Encoding.YAML;
      case PROTOBUF -> Encoding.PROTOBUF;
      default -> ANYTHING.contains(range.type()) ? Encoding.JSON : null;
    };
    if (encoding == null || range.weight() == 0 || !VERSIONS.contains(range.parameter("v"))) {
      return Optional.empty();
    }
    return form(range.parameter("as")).map(form -> new ResponseFormat(encoding, form, false));
  }

  private static Optional<Form> form(String as) {
    return switch (as) {
      case "" -> Optional.of(Form.WHOLE);
      case "Table" -> Optional.of(Form.TABLE);
      case "PartialObjectMetadata", "PartialObjectMetadataList" -> Optional.of(Form.METADATA);
      default -> Optional.empty();
    };
  }

  private static boolean isPretty(HttpCall call) {
    var query = Query.of(call);
    return query.has("pretty")
        ? query.flag("pretty")
        : call.header("user-agent").filter(ResponseFormat::isInteractiveAgent).isPresent();
  }

  /** Follows apiserver's isPrettyPrint. */
  private static boolean isInteractiveAgent(String agent) {
    return agent.startsWith("curl") || agent.startsWith("Wget") || agent.startsWith("Mozilla/5.0");
  }

  public String contentType() {
    return switch (encoding) {
      case JSON -> JSON;
      case YAML -> YAML;
      case PROTOBUF -> PROTOBUF;
    };
  }
}
