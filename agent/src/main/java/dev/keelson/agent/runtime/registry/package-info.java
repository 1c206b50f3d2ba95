/**
 * Reads and checks {@code registries.yaml}: mirrors, logins and TLS settings of image registries, in the format of k3s.
 *
 * <p>Start at {@link dev.keelson.agent.runtime.registry.Registries#read}. All values are immutable.
 *
 * <p>Must not know: the container runtime and its configuration files.
 */
@NullMarked
package dev.keelson.agent.runtime.registry;

import org.jspecify.annotations.NullMarked;
