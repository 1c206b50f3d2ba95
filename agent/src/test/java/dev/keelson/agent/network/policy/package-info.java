/** Network policies as rules that people can read, and with packets. */
@NullMarked
package dev.keelson.agent.network.policy;

import org.jspecify.annotations.NullMarked;
