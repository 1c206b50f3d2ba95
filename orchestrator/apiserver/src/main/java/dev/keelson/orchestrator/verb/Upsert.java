package dev.keelson.orchestrator.verb;

/** Decides whether an update may create a missing object, which needs the permission to create. */
@FunctionalInterface
public interface Upsert {
  Upsert NEVER = write -> {
    throw write.notFound();
  };

  /** The choice for the server's own writes, which need no permission. */
  Upsert ALWAYS = _ -> { };

  /** Throws a refusal unless the write may create the object. */
  void require(Write write);
}
