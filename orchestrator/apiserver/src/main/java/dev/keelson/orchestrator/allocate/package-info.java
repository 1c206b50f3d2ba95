/**
 * Allocates cluster addresses and node ports for Services, consistently across all API servers.
 *
 * <p>Start at {@link dev.keelson.orchestrator.allocate.ServiceAllocator}. The state is in the store, behind
 * {@link dev.keelson.orchestrator.allocate.AllocationStore}: an IPAddress object for each cluster address, and one
 * RangeAllocation with a bit for each node port, as in kube-apiserver. Both are only changed by compare-and-set, so any
 * number of servers may allocate at the same time. {@link dev.keelson.orchestrator.allocate.Repair} releases what a
 * crash has left behind. Allocation runs on the request's thread, the repair on the worker "housekeeping".
 *
 * <p>Must not know: HTTP, how objects are stored, other fields of a Service.
 */
@NullMarked
package dev.keelson.orchestrator.allocate;

import org.jspecify.annotations.NullMarked;
