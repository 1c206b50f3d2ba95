/**
 * Follows a packet to a Service through the API's objects, and finds the step at which its path breaks. No packet is
 * sent.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.diagnosis.service.PacketPath}, a pure function of
 * {@link dev.keelson.orchestrator.operations.diagnosis.service.ServiceFacts}.
 * {@link dev.keelson.orchestrator.operations.diagnosis.service.ServiceChecks} reports broken steps and Ingresses as
 * findings. Stateless; runs on request and diagnosis threads.
 *
 * <p>Must not know: HTTP, or the rules that nodes write.
 */
@NullMarked
package dev.keelson.orchestrator.operations.diagnosis.service;

import org.jspecify.annotations.NullMarked;
