package dev.keelson.orchestrator.generator.views;

/**
 * A field of a struct.
 *
 * @param json its name in JSON
 * @param pointer whether Go distinguishes an absent value from zero
 */
record Field(String json, FieldType type, boolean pointer, boolean omitEmpty) {}
