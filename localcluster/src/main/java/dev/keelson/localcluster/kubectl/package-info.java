/**
 * {@code keelson kubectl}: translates command lines that were written for kubectl 1.17 and earlier, and runs the real
 * kubectl. A translation is a pure function of the arguments.
 *
 * <p>Must not know: the cluster, or how to reach it.
 */
@NullMarked
package dev.keelson.localcluster.kubectl;

import org.jspecify.annotations.NullMarked;
