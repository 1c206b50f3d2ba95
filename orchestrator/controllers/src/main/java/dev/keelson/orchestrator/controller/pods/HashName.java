package dev.keelson.orchestrator.controller.pods;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.value.Trees;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;

/**
 * Computes the hash at the end of a name from the content of the object. A second creation of the same object conflicts
 * with the first. The hash of a template is the same as in Kubernetes 1.32.
 */
public final class HashName {
  /** Has no vowels, so that a hash cannot spell a word. */
  private static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

  private HashName() {}

  /**
   * Hashes a pod template (kubernetes' ComputeHash).
   *
   * @param collisions the number of hash collisions so far, if there were any
   */
  public static String ofTemplate(PodTemplateSpec template, OptionalInt collisions) {
    var hash = Fnv.fnv1a();
    hash.add(TemplateDump.of(template.json()).getBytes(StandardCharsets.UTF_8));
    collisions.ifPresent(hash::addLong);
    return encode(Integer.toUnsignedString(hash.value()));
  }

  /** Hashes the patch in a ControllerRevision (kubernetes' HashControllerRevision). */
  public static String ofPatch(JsonNode patch, int collisions) {
    var hash = Fnv.fnv1();
    hash.add(JsonText.compact(Trees.sorted(patch)));
    hash.add(Integer.toString(collisions).getBytes(StandardCharsets.UTF_8));
    return encode(Integer.toUnsignedString(hash.value()));
  }

  /** apimachinery's rand.SafeEncodeString: {@code 2225503297} is {@code 66699476fc}. */
  public static String encode(String text) {
    var encoded = new StringBuilder(text.length());
    text.chars().forEach(character -> encoded.append(ALPHABET.charAt(character % ALPHABET.length())));
    return encoded.toString();
  }
}
