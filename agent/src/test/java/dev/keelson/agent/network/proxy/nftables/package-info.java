/** Rules of services as texts: these services, those rules. */
@NullMarked
package dev.keelson.agent.network.proxy.nftables;

import org.jspecify.annotations.NullMarked;
