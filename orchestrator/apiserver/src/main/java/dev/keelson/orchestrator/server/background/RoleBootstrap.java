package dev.keelson.orchestrator.server.background;

import dev.keelson.orchestrator.authz.BootstrapPolicy;
import dev.keelson.orchestrator.authz.BootstrapPolicy.Item;
import dev.keelson.orchestrator.authz.RbacKind;
import dev.keelson.orchestrator.authz.Reconciliation;
import dev.keelson.orchestrator.authz.Reconciliation.Step;
import dev.keelson.orchestrator.bootstrap.Concurrently;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.verb.SystemFields;

/** Creates and updates the default roles and bindings. Several servers may do that at the same time. */
public final class RoleBootstrap {
  private final ResourceCatalog catalog;
  private final SystemFields systemFields;

  public RoleBootstrap(ResourceCatalog catalog, SystemFields systemFields) {
    this.catalog = catalog;
    this.systemFields = systemFields;
  }

  public void run() {
    Concurrently.forEach(BootstrapPolicy.load(), this::ensure);
  }

  private void ensure(Item item) {
    var objects = catalog.stored(RbacKind.GROUP, item.kind().plural()).orElseThrow().objects();
    var existing = objects.find(item.object().namespace(), item.object().name());
    if (existing.isEmpty()) {
      create(objects, item.object());
      return;
    }
    switch (Reconciliation.step(item, ApiObject.of(existing.get()))) {
      case Step.Keep _ -> { }
      case Step.Write(var object) -> objects.replace(object.tree(), existing.get());
      case Step.Replace(var object) -> {
        if (objects.remove(existing.get()).isPresent()) {
          create(objects, object);
        }
      }
    }
  }

  /** Ignores an object that another server has created first. */
  private void create(ObjectRegistry objects, ApiObject desired) {
    var object = desired.copy().tree();
    systemFields.setUidAndCreationTime(object);
    try {
      objects.create(object);
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.ALREADY_EXISTS) {
        throw refusal;
      }
    }
  }
}
