/**
 * kubelet's plugin registration: finds the sockets of plugins, and hands each plugin to the handler of its type.
 *
 * <p>Start at {@link dev.keelson.agent.plugin.PluginRegistry}. One worker owns the set of sockets, and each socket has
 * a worker that owns its registration.
 *
 * <p>{@link dev.keelson.agent.plugin.PodsMount} mounts the pods' directories where plugins expect them.
 *
 * <p>Must not know: what plugins of any type do.
 */
@NullMarked
package dev.keelson.agent.plugin;

import org.jspecify.annotations.NullMarked;
