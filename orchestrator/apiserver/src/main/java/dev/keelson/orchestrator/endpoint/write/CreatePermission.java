package dev.keelson.orchestrator.endpoint.write;

import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.verb.Upsert;

/**
 * Checks the permission to create when a patch or update turns out to create an object. Authorization has only checked
 * the original verb.
 */
public record CreatePermission(Access access) {
  public Upsert of(ApiCall call) {
    return _ -> access.require(Attributes.of(call.user(), call.info()).asCreate());
  }
}
