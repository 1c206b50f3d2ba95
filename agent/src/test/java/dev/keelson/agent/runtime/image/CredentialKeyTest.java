package dev.keelson.agent.runtime.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.pod.ImageName;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CredentialKeyTest {
  @ParameterizedTest
  @CsvSource({
      "*.registry.example, eu.registry.example/app, true", "*.registry.example, registry.example/app, false",
      "*.registry.example, a.b.registry.example/app, false", "*.registry.example, eu.registry.example:5000/app, false",
      "*.example:5000, r.example:5000/app, true", "r.example:*, r.example:5000/app, false",
      "*-docker.pkg.dev, eu-west-docker.pkg.dev/app, true", "r?.example, r12.example/app, false",
      "r.example/team, r.example/team/app:1, true", "r.example/team, r.example/other/app, false",
      "https://r.example/v2/, r.example/app, true", "http://r.example/v1, r.example/app, true",
      "https://r.example/v2/team, r.example/team/app, true", "r.example/v2x, r.example/app, false",
      "https://index.docker.io/v1/, nginx, true", "docker.io/ann, ann/app, true", "docker.io/ann, bob/app, false",
      "[fd00::1]:5000, [fd00::1]:5000/app, true", "'', nginx, false"})
  void keys_match_images_as_in_kubelet(String key, String image, boolean expected) {
    assertEquals(expected, CredentialKey.parse(key).matches(ImageName.of(image)));
  }

  @Test
  void the_most_specific_credentials_are_tried_first() throws InterruptedException {
    var auths = FakeApi.json("{'auths': {'*.example': {'username': 'any'}, 'r.example': {'username': 'host'},"
        + " 'r.example/other': {'username': 'other'}, 'r.example/team': {'username': 'team'}}}").toString();
    var api = new FakeApi().with(ResourceTypes.SECRETS, "{'metadata': {'name': 's', 'namespace': 'ns'}, 'data':"
        + " {'.dockerconfigjson': '" + Base64.getEncoder().encodeToString(auths.getBytes(UTF_8)) + "'}}");
    var pod = FakeApi.json("{'metadata': {'namespace': 'ns'}, 'spec': {'imagePullSecrets': [{'name': 's'}]}}");
    assertEquals(List.of("team https://r.example", "host https://r.example", "any https://r.example"),
        new PullCredentials(new ReferencedObjects(api)).of(Pod.of(pod), "r.example/team/app").stream()
            .map(login -> login.getUsername() + " " + login.getServerAddress()).toList());
  }
}
