/** Chains of services, compared with those of kube-proxy. */
@NullMarked
package dev.keelson.agent.network.proxy.iptables;

import org.jspecify.annotations.NullMarked;
