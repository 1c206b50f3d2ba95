package dev.keelson.orchestrator.allocate;

import java.util.function.IntConsumer;

/**
 * A node port that a service needs.
 *
 * @param path the path of the field that requests it; empty for the health check port, which has another error message
 * @param port 0 for any
 * @param sink receives the allocated port
 */
record RequestedPort(String path, int port, IntConsumer sink) {
  boolean any() {
    return port == 0;
  }
}
