/**
 * The parts of a pod's specification that decide about its life cycle, as values.
 *
 * <p>Enter at {@link dev.keelson.agent.pod.spec.RunSpec}. Immutable.
 *
 * <p>Must not know: what has become of the pod.
 */
@NullMarked
package dev.keelson.agent.pod.spec;

import org.jspecify.annotations.NullMarked;
