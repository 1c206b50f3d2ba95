/**
 * Measures the service proxy and DNS of a node, in a network namespace that the benchmark creates and removes.
 *
 * <p>Start at {@link dev.keelson.bench.proxy.ProxyBench}, which runs on the main thread.
 *
 * <p>Must not know: the API server; the Services are generated here.
 */
@NullMarked
package dev.keelson.bench.proxy;

import org.jspecify.annotations.NullMarked;
