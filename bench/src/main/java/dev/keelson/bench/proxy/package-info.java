/**
 * Times for the service proxy and DNS of a node, in a network namespace that the program makes and removes.
 *
 * <p>Enter at {@link dev.keelson.bench.proxy.ProxyBench}. It runs from its source with the product's own jars, so that
 * the module of the other benchmarks need not know the nodes' agent.
 *
 * <p>Must never know: the API server; services are made here.
 */
@NullMarked
package dev.keelson.bench.proxy;

import org.jspecify.annotations.NullMarked;
