/** Questions and answers about names. */
@NullMarked
package dev.keelson.agent.network.dns;

import org.jspecify.annotations.NullMarked;
