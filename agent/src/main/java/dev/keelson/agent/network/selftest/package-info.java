/**
 * Tests with real packets that the node's network works for pods: forwarding, filtering, Services and DNS.
 *
 * <p>Start at {@link dev.keelson.agent.network.selftest.SelfTest}. Its worker owns two network namespaces on
 * the pods' bridge ({@link dev.keelson.agent.network.selftest.TestPods}), sends packets from them
 * ({@link dev.keelson.agent.network.selftest.Round}), and reports lasting failures with cause and remedy
 * ({@link dev.keelson.agent.network.selftest.Diagnosis}).
 *
 * <p>Must not know: the API, the container runtime.
 */
@NullMarked
package dev.keelson.agent.network.selftest;

import org.jspecify.annotations.NullMarked;
