package dev.keelson.orchestrator.live;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusals;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Predicate;

/** A client to whom it is refused to delete some objects, as a webhook may do it. */
public final class Undeletable {
  private Undeletable() {}

  public static ControllerContext context(ControllerContext usual, Predicate<ObjectKey> held) {
    return new ControllerContext(
        client(usual.client(), held), usual.informers(), usual.events(), usual.clock(), usual.random());
  }

  private static ApiClient client(ApiClient real, Predicate<ObjectKey> held) {
    return (ApiClient) Proxy.newProxyInstance(ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, arguments) -> {
          if (method.getName().startsWith("delete") && held.test((ObjectKey) arguments[1])) {
            throw Refusals.forbidden("", "objects", ((ObjectKey) arguments[1]).name(), "a webhook says no");
          }
          try {
            return method.invoke(real, arguments);
          } catch (InvocationTargetException failed) {
            throw failed.getCause();
          }
        });
  }
}
