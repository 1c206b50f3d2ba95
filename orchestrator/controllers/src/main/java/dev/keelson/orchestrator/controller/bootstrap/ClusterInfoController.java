package dev.keelson.orchestrator.controller.bootstrap;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.DetachedSignature;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.time.InstantSource;
import java.util.stream.Stream;

/**
 * Signs the kubeconfig in kube-public's ConfigMap {@code cluster-info} with each bootstrap token that allows signing.
 * The ConfigMap is public, and any holder of a token can verify it (kubeadm join). Runs on ControlLoop workers.
 */
public final class ClusterInfoController implements Controller {
  private static final ObjectKey INFO = new ObjectKey("kube-public", "cluster-info");
  private static final String CONTENT = "kubeconfig";
  private static final String SIGNATURE = "jws-kubeconfig-";

  private final ApiClient client;
  private final InstantSource clock;
  private final Lister<Secret> secrets;
  private final Lister<ConfigMap> maps;

  public ClusterInfoController(ControllerContext context) {
    client = context.client();
    clock = context.clock();
    secrets = context.informers().of(Secret.TYPE);
    maps = context.informers().of(ConfigMap.TYPE);
  }

  @Override
  public String name() {
    return "bootstrap-signer";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(ConfigMap.TYPE, map -> Stream.of(ObjectKey.of(map)).filter(INFO::equals));
    sources.on(Secret.TYPE, secret -> BootstrapToken.of(secret).stream().map(_ -> INFO));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    maps.get(INFO).filter(map -> map.data().containsKey(CONTENT)).ifPresent(this::sign);
    return Outcome.SETTLED;
  }

  private void sign(ConfigMap map) {
    var signed = map.copy();
    var data = signed.editData();
    data.keySet().removeIf(name -> name.startsWith(SIGNATURE));
    var content = data.getOrZero(CONTENT);
    var now = clock.instant();
    BootstrapToken.all(secrets).filter(token -> token.canSign(now))
        .forEach(token -> data.put(SIGNATURE + token.id(), DetachedSignature.of(content, token.id(), token.key())));
    if (!signed.equals(map)) {
      client.update(ConfigMap.TYPE, signed);
    }
  }
}
