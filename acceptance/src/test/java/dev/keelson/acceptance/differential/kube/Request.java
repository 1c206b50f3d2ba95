package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A request of an episode.
 *
 * @param contentType for GET, and if it is YAML, also the media type to accept
 * @param body for PUT, a merge patch that is applied to what the server returns for a GET of the path
 * @param summary what distinguishes the request from a valid one, for the report
 */
record Request(String method, String path, String query, String contentType, JsonNode body, String summary) {
  static final String JSON = "application/json";
  static final String YAML = "application/yaml";
  static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
  static final String DISCOVERY = "application/json;as=APIGroupDiscoveryList;v=v2;g=apidiscovery.k8s.io";
  static final String MERGE_PATCH = "application/merge-patch+json";
  static final String JSON_PATCH = "application/json-patch+json";
  static final String STRATEGIC_PATCH = "application/strategic-merge-patch+json";
  static final String APPLY = "application/apply-patch+yaml";
  static final String DRY_RUN = "&dryRun=All";
  /** {@link Player} removes this suffix from the keys of a body, which then has a key twice. */
  static final String REPEATED = "#repeated";

  boolean isDryRun() {
    return query.contains(DRY_RUN);
  }

  String line() {
    return method + " " + path + "?" + query + " " + contentType;
  }
}
