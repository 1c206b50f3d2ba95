/**
 * Follows a packet to a Service through the API's objects, and finds the step at which its path breaks. No packet is
 * sent.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.program.why.service.PacketPath}, a pure function of {@link
 * dev.keelson.orchestrator.program.why.service.ServiceFacts}. No state.
 *
 * <p>Must not know: HTTP, or the rules that nodes write.
 */
@NullMarked
package dev.keelson.orchestrator.program.why.service;

import org.jspecify.annotations.NullMarked;
