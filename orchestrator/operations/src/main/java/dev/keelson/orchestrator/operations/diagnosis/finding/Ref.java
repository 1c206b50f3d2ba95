package dev.keelson.orchestrator.operations.diagnosis.finding;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;

/** Names an object, which need not exist. The components are named as in the JSON response. */
public record Ref(String group, String resource, String kind, String namespace, String name) {
  public static Ref of(ObjectType<?> type, String namespace, String name) {
    return new Ref(type.group(), type.plural(), type.kind(), namespace, name);
  }

  public static Ref of(ObjectType<?> type, ApiObject object) {
    return of(type, object.namespace(), object.name());
  }

  public boolean is(ObjectType<?> type) {
    return group.equals(type.group()) && resource.equals(type.plural());
  }

  /** {@code Deployment web}, as in a sentence. */
  @Override
  public String toString() {
    return kind + " " + name;
  }
}
