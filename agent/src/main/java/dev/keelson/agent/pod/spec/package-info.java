/**
 * The parts of a pod's specification that determine its life cycle.
 *
 * <p>Start at {@link dev.keelson.agent.pod.spec.RunSpec}. All classes are immutable.
 *
 * <p>Must not know: the pod's current state.
 */
@NullMarked
package dev.keelson.agent.pod.spec;

import org.jspecify.annotations.NullMarked;
