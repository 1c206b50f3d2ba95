package dev.keelson.orchestrator.controller.pods;

/**
 * An entry of {@code status.conditions} of any kind, without its times.
 *
 * @param status True, False or Unknown
 * @param reason one word, for programs
 * @param message a sentence, for people; may be empty
 */
public record Condition(String type, String status, String reason, String message) {}
