/**
 * StatefulSets: pods with ordinals, each with its own name and volumes, started, updated and stopped in order.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.stateful.StatefulSetController};
 * {@link dev.keelson.orchestrator.controller.stateful.SetPlan} decides what to do. Everything runs on the controller's
 * workers, and the API server has the state. Names are derived from ordinals, so creating a pod twice causes a
 * conflict, and nothing has to be remembered.
 *
 * <p>Must not know: volumes beyond their claims.
 */
@NullMarked
package dev.keelson.orchestrator.controller.stateful;

import org.jspecify.annotations.NullMarked;
