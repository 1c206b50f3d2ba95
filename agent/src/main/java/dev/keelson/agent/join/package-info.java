/**
 * Joining a cluster: exchanges a bootstrap token for a certificate, and renews the certificate.
 *
 * <p>Enter at {@link dev.keelson.agent.join.Membership}. The state is in the files of its directory, kubeconfigs that
 * kubectl can use too.
 *
 * <p>Must not know: what the node does.
 */
@NullMarked
package dev.keelson.agent.join;

import org.jspecify.annotations.NullMarked;
