package dev.keelson.agent.network.selftest;

import dev.keelson.agent.network.address.Network;

/**
 * A failed check.
 *
 * @param subnet the pod network in which the check has failed
 * @param detail such as "timed out"
 */
record Failure(Symptom symptom, Network subnet, String detail) {
  /** The observations that have different causes. */
  enum Symptom {
    /** One pod cannot connect to another. */
    NOT_FORWARDED,
    /** A connection succeeds that a rule on the forward hook drops. */
    NOT_FILTERED,
    /** Pods reach each other, but not through a Service. */
    NOT_TRANSLATED,
    /** The DNS server answers the node, but not a pod. */
    DNS_UNREACHABLE,
    /** The DNS server does not answer the node either. */
    DNS_DOWN
  }
}
