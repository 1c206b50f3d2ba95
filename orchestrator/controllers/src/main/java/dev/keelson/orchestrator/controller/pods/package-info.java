/**
 * What several controllers need for pods and their owners: the state of pods, the order of deletion, ownership,
 * creation from a template, and expected changes.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.pods.Pods} for the state, and at
 * {@link dev.keelson.orchestrator.controller.pods.AdoptionPlan} for ownership.
 * {@link dev.keelson.orchestrator.controller.pods.Expectations} is shared by informer threads and controller workers;
 * the rest runs on the calling worker.
 *
 * <p>Must not know: which controller uses it, how objects are stored.
 */
@NullMarked
package dev.keelson.orchestrator.controller.pods;

import org.jspecify.annotations.NullMarked;
