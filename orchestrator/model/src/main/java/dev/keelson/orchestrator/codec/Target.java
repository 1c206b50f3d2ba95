package dev.keelson.orchestrator.codec;

import dev.keelson.orchestrator.schema.StructShape;

/** The expected kind of an object. {@code apiVersion} is written as in objects: {@code apps/v1}. */
public record Target(String apiVersion, String kind, StructShape shape) {
  public String group() {
    return apiVersion.contains("/") ? apiVersion.substring(0, apiVersion.indexOf('/')) : "";
  }
}
