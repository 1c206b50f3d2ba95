/**
 * Reads the configuration files of kube-apiserver (the group apiserver.config.k8s.io), and reloads them.
 *
 * <p>Start at {@link dev.keelson.orchestrator.config.ConfigNode}. A file that is reloaded has its own worker.
 *
 * <p>Must not know: what the files configure.
 */
@NullMarked
package dev.keelson.orchestrator.config;

import org.jspecify.annotations.NullMarked;
