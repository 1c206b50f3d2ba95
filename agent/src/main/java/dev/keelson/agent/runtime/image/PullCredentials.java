package dev.keelson.agent.runtime.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.pod.ImageName;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.runtime.cri.proto.AuthConfig;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;

/** Reads the registry credentials from a pod's {@code imagePullSecrets}, in the format of {@code docker login}. */
public final class PullCredentials {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final byte[] NOTHING = {};

  private final ReferencedObjects objects;

  public PullCredentials(ReferencedObjects objects) {
    this.objects = objects;
  }

  /** Returns the image's credentials, the most specific first. Like kubelet, ignores missing or invalid secrets. */
  public List<AuthConfig> of(Pod pod, String image) throws InterruptedException {
    var namespace = pod.namespace();
    var found = new TreeMap<CredentialKey, List<AuthConfig>>(CredentialKey.MOST_SPECIFIC_FIRST);
    for (var reference : pod.spec().imagePullSecrets()) {
      for (var entry : entries(namespace, reference.name()).properties()) {
        var key = CredentialKey.parse(entry.getKey());
        if (key.matches(ImageName.of(image))) {
          found.computeIfAbsent(key, _ -> new ArrayList<>()).add(credentials(entry.getValue(), registry(image)));
        }
      }
    }
    return found.values().stream().flatMap(List::stream).toList();
  }

  private JsonNode entries(String namespace, String secret) throws InterruptedException {
    try {
      var data = objects.secret(namespace, secret).orElseGet(TreeMap::new);
      var config = data.get(".dockerconfigjson");
      return config == null ? JSON.readTree(data.getOrDefault(".dockercfg", NOTHING))
          : JSON.readTree(config).path("auths");
    } catch (IOException | Refusal | Unreachable unreadable) {
      // The pull goes ahead without this secret, and fails if the registry requires it.
      return JSON.createObjectNode();
    }
  }

  private static AuthConfig credentials(JsonNode entry, String registry) {
    var config = AuthConfig.newBuilder().setServerAddress(url(registry))
        .setUsername(entry.path("username").asText("")).setPassword(entry.path("password").asText(""));
    var both = new String(decoded(entry.path("auth").asText("")), StandardCharsets.UTF_8);
    int colon = both.indexOf(':');
    if (colon > 0) {
      config.setUsername(both.substring(0, colon)).setPassword(both.substring(colon + 1));
    }
    return config.build();
  }

  /** Containerd uses credentials only if this URL has exactly the host that it contacts, so no mirror sees them. */
  private static String url(String registry) {
    return "https://" + (registry.equals(CredentialKey.DOCKER_HUB) ? "registry-1.docker.io" : registry);
  }

  private static byte[] decoded(String text) {
    try {
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException invalid) {
      return new byte[0];
    }
  }

  public static String registry(String image) {
    return CredentialKey.canonical(ImageName.of(image).registry());
  }
}
