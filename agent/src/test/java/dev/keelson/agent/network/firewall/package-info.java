/** What is written for a change of rules. */
@NullMarked
package dev.keelson.agent.network.firewall;

import org.jspecify.annotations.NullMarked;
