/**
 * Joins a cluster: exchanges a bootstrap token for a certificate, and renews it and the serving certificate.
 *
 * <p>Start at {@link dev.keelson.agent.node.join.Joining}. The state is in files: kubeconfigs that kubectl can
 * use too, and the servers that {@link dev.keelson.agent.node.join.KnownServers} has learned. The join runs on the
 * agent's starting thread; the workers "certificate renewal", "serving certificate" and "key rotation" keep the
 * credentials current.
 *
 * <p>Must not know: what the node does.
 */
@NullMarked
package dev.keelson.agent.node.join;

import org.jspecify.annotations.NullMarked;
