/**
 * Load on the Kubernetes API: {@code ./dev bench api}, {@code fleet}, and the control plane's parts of the comparison.
 *
 * <p>Enter at {@link dev.keelson.bench.kube.KubeBench}. Each part starts its own servers and stops them.
 *
 * <p>Must not know: how the API server works.
 */
@NullMarked
package dev.keelson.bench.kube;

import org.jspecify.annotations.NullMarked;
