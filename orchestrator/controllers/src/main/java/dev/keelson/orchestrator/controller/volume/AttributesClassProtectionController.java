package dev.keelson.orchestrator.controller.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttributesClass;
import dev.keelson.orchestrator.volume.AttributesClasses;

/** Keeps a deleted VolumeAttributesClass as long as a volume or a claim refers to it. Runs on ControlLoop workers. */
public final class AttributesClassProtectionController implements Controller {
  private final ApiClient client;
  private final Lister<VolumeAttributesClass> classes;
  private final Lister<PersistentVolume> volumes;
  private final Lister<PersistentVolumeClaim> claims;

  public AttributesClassProtectionController(ControllerContext context) {
    this.client = context.client();
    this.classes = context.informers().of(VolumeAttributesClass.TYPE);
    this.volumes = context.informers().of(PersistentVolume.TYPE);
    this.claims = context.informers().of(PersistentVolumeClaim.TYPE);
  }

  @Override
  public String name() {
    return "volumeattributesclass-protection";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(VolumeAttributesClass.TYPE);
    sources.on(PersistentVolume.TYPE, volume -> AttributesClasses.referenced(volume).stream().map(ObjectKey::of));
    sources.on(PersistentVolumeClaim.TYPE, claim -> AttributesClasses.referenced(claim).stream().map(ObjectKey::of));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    classes.get(key)
        .flatMap(attributes -> ProtectionFinalizer.ATTRIBUTES_CLASSES.reconcile(attributes, () -> isUsed(key)))
        .ifPresent(changed -> client.update(VolumeAttributesClass.TYPE, changed));
    return Outcome.SETTLED;
  }

  private boolean isUsed(ObjectKey key) {
    return volumes.all().stream().anyMatch(volume -> AttributesClasses.referenced(volume).contains(key.name()))
        || claims.all().stream().anyMatch(claim -> AttributesClasses.referenced(claim).contains(key.name()));
  }
}
