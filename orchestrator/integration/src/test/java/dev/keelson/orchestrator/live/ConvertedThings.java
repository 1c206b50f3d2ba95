package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;

/** The custom resource things.example.com, which a webhook converts between v1 and v2. */
final class ConvertedThings {
  private static final ResourceType DEFINITIONS =
      new ResourceType("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition");

  private ConvertedThings() {}

  /**
   * Creates the CRD, and waits until v2 is served.
   *
   * @param client the webhook's clientConfig, as YAML
   * @param versions the items of {@code spec.versions}, as YAML
   */
  static void define(LiveApi api, String client, String versions) throws Exception {
    api.admin().create(DEFINITIONS, "", Yaml.object("""
        metadata: {name: things.example.com}
        spec:
          group: example.com
          scope: Cluster
          names: {plural: things, kind: Thing}
          conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: %s}}
          versions:
        """.formatted(client) + versions.indent(2)));
    var patience = new Patience();
    while (!api.admin().read("/apis").toString().contains("example.com/v2")) {
      assertTrue(patience.lasts(), "never served");
    }
  }
}
