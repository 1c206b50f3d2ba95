package dev.keelson.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.codec.encode.Protobuf;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The body of a request to the Kubernetes API, after a digit that selects the kind. An accepted object must be
 * readable again from the JSON that is stored and from the protobuf that clients get.
 */
final class CodecTarget implements FuzzTarget {
  static final Schema SCHEMA = Schema.load();
  static final Codec CODEC = new Codec(SCHEMA);
  private static final List<Target> KINDS = List.of(kind("v1", "Pod"), kind("v1", "Secret"), kind("v1", "Service"),
      kind("apiextensions.k8s.io/v1", "CustomResourceDefinition"), kind("apps/v1", "ControllerRevision"),
      kind("coordination.k8s.io/v1", "Lease"), kind("certificates.k8s.io/v1", "CertificateSigningRequest"),
      kind("v1", "Node"));

  private final Format format;

  CodecTarget(Format format) {
    this.format = format;
  }

  static Target kind(String apiVersion, String kind) {
    return new Target(apiVersion, kind, SCHEMA.kind(apiVersion, kind).orElseThrow().shape());
  }

  private static Target kindOf(byte[] input) {
    return KINDS.get(Math.floorMod(input[0], KINDS.size()));
  }

  /** Empty if the parser rejects the input as the client's mistake. */
  static <T> Optional<T> accepted(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (Refusal refusal) {
      assertTrue(refusal.code() >= 400 && refusal.code() < 500 && !refusal.text().isBlank(), refusal.text());
      return Optional.empty();
    }
  }

  @Override
  public void check(byte[] input) {
    if (input.length == 0) {
      return;
    }
    var kind = kindOf(input);
    var body = Arrays.copyOfRange(input, 1, input.length);
    accepted(() -> CODEC.decode(body, format, kind)).ifPresent(decoded -> checkRoundTrips(decoded.object(), kind));
    if (format != Format.PROTOBUF) {
      accepted(() -> Codec.parse(body, format))
          .ifPresent(document -> Codec.parse(JsonText.compact(document.root()), Format.JSON));
    }
  }

  static void checkRoundTrips(ObjectNode object, Target kind) {
    var json = JsonText.compact(object, kind.shape());
    assertEquals(new String(json, UTF_8), new String(asJson(json, Format.JSON, kind), UTF_8));
    assertArrayEquals(json, asJson(JsonText.indented(json), Format.JSON, kind));
    // Protobuf cannot distinguish null from empty, so only the second round trip changes nothing.
    var once = asJson(asProtobuf(json, kind), Format.PROTOBUF, kind);
    assertEquals(new String(once, UTF_8), new String(asJson(asProtobuf(once, kind), Format.PROTOBUF, kind), UTF_8));
  }

  private static byte[] asJson(byte[] body, Format format, Target kind) {
    return JsonText.compact(CODEC.decode(body, format, kind).object(), kind.shape());
  }

  private static byte[] asProtobuf(byte[] json, Target kind) {
    return Protobuf.enveloped(kind.apiVersion(), kind.kind(), Protobuf.field(Protobuf.MESSAGE, json, kind.shape()));
  }

  /** The valid samples of JSON in this format. */
  @Override
  public List<byte[]> samples() throws IOException {
    var samples = new ArrayList<byte[]>();
    for (var sample : format == Format.JSON ? List.<byte[]>of() : Parser.JSON.samples()) {
      var kind = kindOf(sample);
      accepted(() -> asJson(Arrays.copyOfRange(sample, 1, sample.length), Format.JSON, kind))
          .map(json -> format == Format.YAML ? json : asProtobuf(json, kind))
          .ifPresent(body -> samples.add(ByteBuffer.allocate(1 + body.length).put(sample[0]).put(body).array()));
    }
    return samples;
  }

  /** Aliases may expand a short document up to their limit. */
  @Override
  public long baseBytesMax() {
    return format == Format.YAML ? 128 << 20 : FuzzTarget.super.baseBytesMax();
  }
}
