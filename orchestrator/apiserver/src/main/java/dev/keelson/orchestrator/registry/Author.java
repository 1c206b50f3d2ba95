package dev.keelson.orchestrator.registry;

/**
 * The author of a change.
 *
 * @param manager the field manager, which names the user's tool; may be empty
 * @param subresource the subresource through which the change is made; may be empty
 */
public record Author(String user, String manager, String subresource) {
  public static final Author SERVER = new Author("system:apiserver", "kube-apiserver", "");
}
