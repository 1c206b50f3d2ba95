package dev.keelson.orchestrator.openapi;

import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.PackedJson;

/**
 * The OpenAPI of a group version that an aggregated server serves.
 *
 * @param hash the hash of its v3 document in that server's index; empty if there is none
 * @param v2 its paths and the definitions that they need, in OpenAPI 2.0
 */
public record AggregatedDocument(GroupVersion version, String hash, PackedJson v2) {}
