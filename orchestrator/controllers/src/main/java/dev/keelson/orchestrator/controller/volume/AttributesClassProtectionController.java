package dev.keelson.orchestrator.controller.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.volume.AttributesClasses;
import java.util.stream.Stream;

/** Keeps a deleted VolumeAttributesClass as long as a volume or a claim refers to it. */
public final class AttributesClassProtectionController implements Controller {
  private final ApiClient client;
  private final Indexer classes;
  private final Indexer volumes;
  private final Indexer claims;

  public AttributesClassProtectionController(ControllerContext context) {
    this.client = context.client();
    this.classes = context.informers().of(ResourceTypes.VOLUME_ATTRIBUTES_CLASSES);
    this.volumes = context.informers().of(ResourceTypes.PERSISTENT_VOLUMES);
    this.claims = context.informers().of(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
  }

  @Override
  public String name() {
    return "volumeattributesclass-protection";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceTypes.VOLUME_ATTRIBUTES_CLASSES);
    sources.on(ResourceTypes.PERSISTENT_VOLUMES, AttributesClassProtectionController::classesOf);
    sources.on(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, AttributesClassProtectionController::classesOf);
  }

  private static Stream<ObjectKey> classesOf(ObjectNode volumeOrClaim) {
    return AttributesClasses.referenced(volumeOrClaim).stream().map(ObjectKey::of);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    classes.get(key)
        .flatMap(attributes -> Protection.OF_ATTRIBUTES_CLASSES.change(attributes, () -> isUsed(key)))
        .ifPresent(changed -> client.update(ResourceTypes.VOLUME_ATTRIBUTES_CLASSES, changed));
    return Outcome.SETTLED;
  }

  private boolean isUsed(ObjectKey key) {
    return Stream.concat(volumes.all().stream(), claims.all().stream())
        .flatMap(AttributesClassProtectionController::classesOf).anyMatch(key::equals);
  }
}
