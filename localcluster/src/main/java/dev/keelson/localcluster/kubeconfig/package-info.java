/**
 * Adds the local cluster's context to a user's kubeconfig, and removes it. Start at
 * {@link dev.keelson.localcluster.kubeconfig.UserContext}. The command's thread owns all state.
 *
 * <p>Must not know: how the cluster is started.
 */
@NullMarked
package dev.keelson.localcluster.kubeconfig;

import org.jspecify.annotations.NullMarked;
