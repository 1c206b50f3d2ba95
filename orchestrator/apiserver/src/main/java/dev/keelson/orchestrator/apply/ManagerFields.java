package dev.keelson.orchestrator.apply;

import dev.keelson.orchestrator.apply.fieldpath.FieldSet;

/**
 * The fields of one manager.
 *
 * @param apiVersion the version in which the paths were written
 * @param time the time of the last change in RFC 3339; empty when unknown
 */
record ManagerFields(String apiVersion, String time, FieldSet fields) {
  ManagerFields with(FieldSet newFields) {
    return new ManagerFields(apiVersion, time, newFields);
  }
}
