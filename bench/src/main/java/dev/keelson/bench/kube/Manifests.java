package dev.keelson.bench.kube;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;

/** The objects that the benchmarks of controllers and scheduler create. */
final class Manifests {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String CONTAINERS = """
      "containers":[{"name":"c","image":"nginx:1.25","resources":{"requests":{"cpu":"10m","memory":"10Mi"}}}]""";

  private Manifests() {}

  /** Returns a Deployment that is also valid as a ReplicaSet. */
  static ObjectNode deployment(String name, int replicas) {
    return parse("""
        {"metadata":{"name":"%1$s"},"spec":{"replicas":%2$d,
        "selector":{"matchLabels":{"app":"%1$s"}},"template":{"metadata":{"labels":{"app":"%1$s"}},"spec":{%3$s}}}}"""
        .formatted(name, replicas, CONTAINERS));
  }

  /** Returns a Service for the pods of a {@link #deployment}. */
  static ObjectNode service(String name) {
    return parse("""
        {"metadata":{"name":"%1$s"},"spec":{"selector":{"app":"%1$s"},"ports":[{"port":80}]}}""".formatted(name));
  }

  /** Returns a pod that tolerates a {@link #node} that is not ready. */
  static ObjectNode pod(String name) {
    return parse("""
        {"metadata":{"name":"%s","namespace":"default"},"spec":{"tolerations":[{"operator":"Exists"}],%s}}"""
        .formatted(name, CONTAINERS));
  }

  /** Returns a node that has no agent. */
  static ObjectNode node() {
    return parse("""
        {"metadata":{"name":"bench"},"status":{"capacity":%1$s,"allocatable":%1$s}}"""
        .formatted("{\"cpu\":\"4\",\"memory\":\"16Gi\",\"pods\":\"110\"}"));
  }

  private static ObjectNode parse(String json) {
    try {
      return JSON.readValue(json, ObjectNode.class);
    } catch (JsonProcessingException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
