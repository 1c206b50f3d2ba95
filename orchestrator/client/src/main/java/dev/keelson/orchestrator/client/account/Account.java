package dev.keelson.orchestrator.client.account;

import dev.keelson.orchestrator.object.ObjectKey;

/**
 * A service account as which a program acts.
 *
 * @param program the field manager's name
 * @param created whether to create the account if it does not exist
 */
public record Account(ObjectKey key, String program, boolean created) {}
