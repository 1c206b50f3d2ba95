package dev.keelson.orchestrator.controller.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;

/** Keeps a deleted volume as long as it is bound to a claim. Runs on ControlLoop workers. */
public final class VolumeProtectionController implements Controller {
  private final ApiClient client;
  private final Lister<PersistentVolume> volumes;

  public VolumeProtectionController(ControllerContext context) {
    this.client = context.client();
    this.volumes = context.informers().of(PersistentVolume.TYPE);
  }

  @Override
  public String name() {
    return "persistentvolume-protection";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(PersistentVolume.TYPE);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    volumes.get(key)
        .flatMap(volume -> ProtectionFinalizer.VOLUMES.reconcile(volume,
            () -> volume.status().phase() == PersistentVolumePhase.BOUND))
        .ifPresent(changed -> client.update(PersistentVolume.TYPE, changed));
    return Outcome.SETTLED;
  }
}
