/**
 * Load on the Kubernetes API: {@code ./dev bench api}, {@code fleet}, and the control plane's parts of the comparison.
 *
 * <p>Start at {@link dev.keelson.bench.kube.KubeBench}. Each part runs on the main thread and starts its own servers.
 * Its clients run on Netty's event loops or on virtual threads.
 *
 * <p>Must not know: how the API server works.
 */
@NullMarked
package dev.keelson.bench.kube;

import org.jspecify.annotations.NullMarked;
