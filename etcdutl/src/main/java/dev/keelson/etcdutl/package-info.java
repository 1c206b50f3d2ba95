/**
 * {@code etcdutl}: commands for the data of stopped Keelson and etcd members. Arguments, exit codes and output are
 * those of etcd 3.6.
 *
 * <p>Start at {@link dev.keelson.etcdutl.Etcdutl}. The main thread owns everything. Must not know: file formats, the
 * network.
 */
@NullMarked
package dev.keelson.etcdutl;

import org.jspecify.annotations.NullMarked;
