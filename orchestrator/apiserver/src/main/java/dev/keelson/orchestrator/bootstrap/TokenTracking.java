package dev.keelson.orchestrator.bootstrap;

import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Labels a service account's Secret with the day on which its token was last used. A ConfigMap says since when that is
 * done; kube-controller-manager reads both to find unused tokens. Thread-safe.
 */
public final class TokenTracking {
  private static final Logger LOG = LoggerFactory.getLogger(TokenTracking.class);
  private static final String NAMESPACE = "kube-system";
  private static final String NAME = "kube-apiserver-legacy-service-account-token-tracking";
  private static final String LAST_USED = "kubernetes.io/legacy-token-last-used";
  private static final int ATTEMPTS_MAX = 10_000;

  private final ClusterObjects objects;
  private final InstantSource clock;

  /** One attempt a day for each Secret: a failing write, or a webhook that uses the token, must not repeat it. */
  private final Set<String> attempts = ConcurrentHashMap.newKeySet();

  public TokenTracking(ClusterObjects objects, InstantSource clock) {
    this.objects = objects;
    this.clock = clock;
  }

  /** Creates the ConfigMap, unless it exists. */
  public void ensure() {
    if (objects.find(ConfigMap.TYPE, NAMESPACE, NAME).isEmpty()) {
      var map = ConfigMap.create();
      map.editMetadata().setNamespace(NAMESPACE).setName(NAME);
      map.editData().put("since", today().toString());
      var _ = objects.create(ConfigMap.TYPE, map);
    }
  }

  /** Records a use of the Secret's token. Never throws, because the request must proceed. */
  public void recordUse(Secret secret) {
    var today = today();
    var recorded = secret.label(LAST_USED);
    // Another server's clock may be past midnight already.
    if (recorded.equals(today.toString()) || recorded.equals(today.plusDays(1).toString())) {
      return;
    }
    if (attempts.size() >= ATTEMPTS_MAX) {
      attempts.clear();
    }
    var attempt = secret.uid() + "/" + today;
    try {
      if (attempts.add(attempt) && !label(secret, today)) {
        attempts.remove(attempt);
      }
    } catch (RuntimeException failed) {
      LOG.warn("Failed to record the last use of the token in Secret {}/{}: {}", secret.namespace(),
          secret.name(), failed.getMessage());
    }
  }

  /** Returns false if another write to the Secret conflicted. */
  private boolean label(Secret secret, LocalDate day) {
    var stored = objects.find(Secret.TYPE, secret.namespace(), secret.name());
    if (stored.isEmpty() || !stored.get().uid().equals(secret.uid())) {
      return true;
    }
    stored.get().editMetadata().editLabels().put(LAST_USED, day.toString());
    return objects.replace(Secret.TYPE, stored.get());
  }

  private LocalDate today() {
    return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
  }
}
