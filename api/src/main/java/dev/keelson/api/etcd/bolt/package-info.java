/**
 * The file format of bbolt, in which etcd stores its keys: reads a database that no process has open, and writes one
 * that etcd can open.
 *
 * <p>Start at {@link dev.keelson.api.etcd.bolt.BoltReader} and {@link dev.keelson.api.etcd.bolt.BoltWriter}. A database
 * is written once, from its first page to its last, by one thread.
 *
 * <p>Must not know: what etcd puts into buckets.
 */
@NullMarked
package dev.keelson.api.etcd.bolt;

import org.jspecify.annotations.NullMarked;
