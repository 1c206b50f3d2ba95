/**
 * Endpoints and EndpointSlices, computed from services, pods and nodes.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.endpoint.EndpointsController},
 * {@link dev.keelson.orchestrator.controller.endpoint.EndpointSliceController} and
 * {@link dev.keelson.orchestrator.controller.endpoint.MirroringController}. They run on the workers of their control
 * loops. Their only state is which of their writes are not in the cache yet.
 *
 * <p>Must not know: how packets are routed.
 */
@NullMarked
package dev.keelson.orchestrator.controller.endpoint;

import org.jspecify.annotations.NullMarked;
