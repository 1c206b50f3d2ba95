package dev.keelson.orchestrator.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Large, rarely used JSON in compressed form, such as the schema of a CRD. It takes a fiftieth of the memory of a tree.
 * Immutable.
 */
public final class PackedJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final byte[] packed;
  private final String digest;

  private PackedJson(byte[] packed, String digest) {
    this.packed = packed;
    this.digest = digest;
  }

  public static PackedJson of(JsonNode value) {
    var packed = new ByteArrayOutputStream();
    try (var out = new DigestOutputStream(new DeflaterOutputStream(packed), Sha256.newDigest())) {
      JSON.writeValue(out, value);
      return new PackedJson(packed.toByteArray(), Sha256.hex(out.getMessageDigest()));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Parses a new tree on each call. */
  public JsonNode read() {
    try (var in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
      return JSON.readTree(in);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Returns the SHA-256 of the JSON text, in hexadecimal. */
  public String digest() {
    return digest;
  }
}
