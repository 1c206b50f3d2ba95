package dev.keelson.orchestrator.client.review;

import dev.keelson.orchestrator.types.authorization.v1.SubjectAccessReviewSpec;

/** What a client wants to do. */
public sealed interface Access {
  /** Access to an object of the core group. */
  record ToObject(String verb, String resource, String subresource, String name) implements Access {}

  record ToPath(String verb, String path) implements Access {}

  default void addTo(SubjectAccessReviewSpec spec) {
    switch (this) {
      case ToObject(var verb, var resource, var subresource, var name) -> spec.editResourceAttributes()
          .setVerb(verb).setVersion("v1").setResource(resource).setSubresource(subresource).setName(name);
      case ToPath(var verb, var path) -> spec.editNonResourceAttributes().setVerb(verb).setPath(path);
    }
  }
}
