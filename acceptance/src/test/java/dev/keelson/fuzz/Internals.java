package dev.keelson.fuzz;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls parsers that are private to their packages, so that they need not become public for a test. */
final class Internals {
  private static final Map<String, Executable> FOUND = new HashMap<>();

  private Internals() {}

  /** Calls a constructor; {@code type} is the class's name after {@code dev.keelson.}. */
  static Object create(String type, Object... arguments) throws Exception {
    return invoke("dev.keelson." + type, "new", null, arguments);
  }

  static Object callStatic(String type, String method, Object... arguments) throws Exception {
    return invoke("dev.keelson." + type, method, null, arguments);
  }

  static Object call(Object receiver, String method, Object... arguments) throws Exception {
    return invoke(receiver.getClass().getName(), method, receiver, arguments);
  }

  static Object field(Object receiver, String name) throws ReflectiveOperationException {
    var field = receiver.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(receiver);
  }

  private static Object invoke(String type, String name, @Nullable Object receiver, Object[] arguments)
      throws Exception {
    var key = type + "." + name + "/" + arguments.length;
    var found = FOUND.get(key);
    if (found == null) {
      var owner = Class.forName(type);
      found = Stream.<Executable[]>of(owner.getDeclaredConstructors(), owner.getDeclaredMethods(), owner.getMethods())
          .flatMap(Stream::of)
          .filter(each -> each.getName().equals(name.equals("new") ? type : name))
          .filter(each -> each.getParameterCount() == arguments.length)
          .findFirst().orElseThrow(() -> new AssertionError("the fuzz target needs " + key));
      found.setAccessible(true);
      FOUND.put(key, found);
    }
    try {
      return found instanceof Method method
          ? method.invoke(receiver, arguments)
          : ((Constructor<?>) found).newInstance(arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause() instanceof Exception cause ? cause : thrown;
    } catch (IllegalArgumentException changed) {
      throw new AssertionError("the parameters of " + key + " have changed", changed); // not the parser's error
    }
  }
}
