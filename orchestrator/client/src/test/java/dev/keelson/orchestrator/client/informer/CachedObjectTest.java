package dev.keelson.orchestrator.client.informer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CachedObjectTest {
  private static final String IDENTITY = "apiVersion: v1, kind: K, metadata: {name: a, resourceVersion: '7',"
      + " uid: 8a9f1c5e-0000-4000-8000-00000000000f";

  private static CachedObject held(String text) {
    var object = Yaml.object(text);
    var held = CachedObject.of(ObjectKey.of(object), object);
    assertEquals(object, held.object());
    return held;
  }

  @ParameterizedTest
  @ValueSource(strings = {"{" + IDENTITY + "}}", "{" + IDENTITY + ", namespace: n}}"})
  void of_most_there_is_only_who_they_are(String object) {
    assertInstanceOf(CachedObject.IdentityOnly.class, held(object));
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "{" + IDENTITY + ", ownerReferences: [{uid: u}]}}", "{" + IDENTITY + "}, spec: {}}",
      "{apiVersion: v1, kind: K, metadata: {name: a, uid: other, resourceVersion: '7'}}",
      "{apiVersion: v1, kind: K, metadata: {name: a}}", "{metadata: {name: a}}"
  })
  void others_are_whole(String object) {
    assertInstanceOf(CachedObject.Whole.class, held(object));
  }
}
