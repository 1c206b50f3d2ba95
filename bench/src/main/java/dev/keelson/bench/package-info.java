/**
 * Benchmarks that run the same load on Keelson and on etcd, on the same machine in the same run.
 *
 * <p>Start at {@link dev.keelson.bench.Main}. The main thread runs one measurement at a time. The subpackages are
 * {@code wire} (encoded calls), {@code load} (workloads), {@code peer} (the servers as processes), {@code contest} (the
 * store beside etcd), {@code profile} (where the time goes), {@code kube} (the Kubernetes API), {@code growth} (more
 * and more data), {@code campaign} (faults of whole machines), {@code report} (tables).
 *
 * <p>Must not know: how Keelson works inside. It is measured from outside, as etcd is.
 */
@NullMarked
package dev.keelson.bench;

import org.jspecify.annotations.NullMarked;
