package dev.keelson.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.keelson.orchestrator.codec.Format;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The fuzz targets, each with the number of inputs in a short run. */
enum Parser {
  HTTP1(2_500),
  HTTP2(2_500),
  WEBSOCKET(2_500),
  SPDY(4_000),
  JSON(2_500),
  YAML(2_500),
  PROTOBUF(2_500),
  GATEWAY(4_000),
  SELECTORS(2_500),
  PATCHES(4_000),
  PEER_FRAMES(4_000),
  LOG_SEGMENTS(4_000);

  final int runs;

  Parser(int runs) {
    this.runs = runs;
  }

  FuzzTarget target() {
    return switch (this) {
      case HTTP1 -> new HttpTargets.Http1();
      case HTTP2 -> new HttpTargets.Http2();
      case WEBSOCKET -> new HttpTargets.WebSockets();
      case SPDY -> new SpdyTarget();
      case JSON -> new CodecTarget(Format.JSON);
      case YAML -> new CodecTarget(Format.YAML);
      case PROTOBUF -> new CodecTarget(Format.PROTOBUF);
      case GATEWAY -> new GatewayTarget();
      case SELECTORS -> new SelectorTarget();
      case PATCHES -> new PatchTarget();
      case PEER_FRAMES -> new PeerTarget();
      case LOG_SEGMENTS -> new LogTarget();
    };
  }

  /** The file with samples and with inputs that once found a fault: one on each line, with Java's escapes. */
  String samplesFile() {
    return "fuzz/" + name().toLowerCase(Locale.ROOT) + ".txt";
  }

  List<byte[]> samples() throws IOException {
    try (var in = Objects.requireNonNull(Parser.class.getResourceAsStream("/" + samplesFile()), samplesFile())) {
      return new String(in.readAllBytes(), ISO_8859_1).lines().filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> line.translateEscapes().getBytes(ISO_8859_1)).toList();
    }
  }

  /** An input as a line of {@link #samplesFile}. */
  static String line(byte[] input) {
    var line = new StringBuilder();
    for (byte each : input) {
      boolean plain = each > ' ' && each < 127 && each != '\\' && each != '#';
      line.append(plain ? Character.toString(each) : "\\%03o".formatted(each & 0xff));
    }
    return line.toString();
  }
}
