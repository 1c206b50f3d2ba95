/** How pods of several nodes reach each other, as values and with packets. */
@NullMarked
package dev.keelson.agent.network.podnetwork;

import org.jspecify.annotations.NullMarked;
