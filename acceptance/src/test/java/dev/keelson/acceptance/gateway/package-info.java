/**
 * The v3 API in JSON, over plain HTTP, as curl and clients without gRPC use it.
 *
 * <p>Start at {@link dev.keelson.acceptance.gateway.GatewayIT}.
 */
@NullMarked
package dev.keelson.acceptance.gateway;

import org.jspecify.annotations.NullMarked;
