package dev.keelson.acceptance.history;

/**
 * One answered call on one node of the v2 API.
 *
 * @param index the node's {@code modifiedIndex} in the answer
 * @param previous the same of the node that a write replaced; 0 when there was none
 */
record TreeCall(String key, boolean writes, String value, long index, long previous, long began, long ended) {}
