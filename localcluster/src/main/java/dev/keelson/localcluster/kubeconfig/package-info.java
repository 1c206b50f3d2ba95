/**
 * The context of the local cluster in a user's kubeconfig. The command's thread owns all state.
 *
 * <p>Must not know: how the cluster is started.
 */
@NullMarked
package dev.keelson.localcluster.kubeconfig;

import org.jspecify.annotations.NullMarked;
