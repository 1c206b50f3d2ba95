package dev.keelson.orchestrator.discovery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.types.apidiscovery.v2.APIGroupDiscovery;
import dev.keelson.orchestrator.view.ListView;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** An encoded aggregated discovery document with its ETag. Immutable. */
final class EncodedDiscovery {
  private final String contentType;
  private final byte[] body;
  private final String tag;

  private EncodedDiscovery(String contentType, byte[] body, String tag) {
    this.contentType = contentType;
    this.body = body;
    this.tag = tag;
  }

  /** @param version the document's version: {@code v2} or {@code v2beta1} */
  static EncodedDiscovery of(String version, List<APIGroupDiscovery> groups) {
    var document = JsonNodeFactory.instance.objectNode()
        .put("kind", "APIGroupDiscoveryList").put("apiVersion", "apidiscovery.k8s.io/" + version);
    document.putObject("metadata");
    document.set("items", ListView.write(groups, APIGroupDiscovery.VALUES));
    var body = (document + "\n").getBytes(StandardCharsets.UTF_8);
    return new EncodedDiscovery(
        "application/json;g=apidiscovery.k8s.io;v=" + version + ";as=APIGroupDiscoveryList", body, tag(body));
  }

  void respond(ApiCall call) {
    var headers = Map.of("etag", tag, "vary", "Accept, User-Agent");
    if (call.http().header("if-none-match").filter(tag::equals).isPresent()) {
      call.replyAsIs(304, "", new byte[0], headers);
    } else {
      call.replyAsIs(200, contentType, body, headers);
    }
  }

  private static String tag(byte[] body) {
    try {
      var digest = MessageDigest.getInstance("SHA-512").digest(body);
      return '"' + HexFormat.of().withUpperCase().formatHex(digest) + '"';
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
