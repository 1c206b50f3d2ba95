/**
 * Tests with programs that people run on etcd, against three members: jetcd, the Java client, and Patroni.
 * {@code ConformanceIT} runs other projects' own suites.
 *
 * <p>Start at {@code JetcdIT} and {@code PatroniIT}. Must not know: our stubs.
 */
@NullMarked
package dev.keelson.acceptance.client;

import org.jspecify.annotations.NullMarked;
