/**
 * Validation of pods and pod templates.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.pod.Pods} for pods, and at
 * {@link dev.keelson.orchestrator.rules.pod.PodSpecs} for templates. Paths and messages are those of Kubernetes'
 * pkg/apis/core/validation. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: other kinds.
 */
@NullMarked
package dev.keelson.orchestrator.rules.pod;

import org.jspecify.annotations.NullMarked;
