package dev.keelson.orchestrator.client.files;

/**
 * The state of one server's copy of a file.
 *
 * @param pending whether the server is still fetching or verifying it
 * @param failure why the server has no copy; otherwise empty
 */
public record ServerCopy(String server, boolean pending, String failure) {}
