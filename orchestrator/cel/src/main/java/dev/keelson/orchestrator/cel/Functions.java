package dev.keelson.orchestrator.cel;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.runtime.CelFunctionBinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Collects the declarations and implementations of functions. One thread uses an instance, while it builds a library.
 */
@SuppressWarnings("Immutable") // the captured objects, such as tables of forms, are never changed
final class Functions {
  private final Map<String, List<CelOverloadDecl>> overloads = new LinkedHashMap<>();
  private final Map<String, List<CelFunctionBinding>> bindings = new LinkedHashMap<>();

  /** A CEL type, with the Java class of its values at run time. */
  record ValueType<T>(CelType type, Class<T> java) {}

  /** {@code name(argument)}. */
  <A> Functions global(String name, CelType result, ValueType<A> argument, Function<A, Object> body) {
    var id = id(name, argument);
    add(name, CelOverloadDecl.newGlobalOverload(id, result, argument.type()));
    bind(name, CelFunctionBinding.from(id, argument.java(), body::apply));
    return this;
  }

  /** {@code name(first, second)}. */
  <A, B> Functions global(
      String name, CelType result, ValueType<A> first, ValueType<B> second, BiFunction<A, B, Object> body) {
    var id = id(name, first, second);
    add(name, CelOverloadDecl.newGlobalOverload(id, result, first.type(), second.type()));
    bind(name, CelFunctionBinding.from(id, first.java(), second.java(), body::apply));
    return this;
  }

  /** {@code name()}. */
  Functions constant(String name, CelType result, Object value) {
    var id = "kubernetes_" + name.replace('.', '_');
    add(name, CelOverloadDecl.newGlobalOverload(id, result));
    bind(name, CelFunctionBinding.from(id, List.of(), _ -> value));
    return this;
  }

  /** {@code self.name()}. */
  <A> Functions member(String name, CelType result, ValueType<A> self, Function<A, Object> body) {
    var id = id(name, self);
    add(name, CelOverloadDecl.newMemberOverload(id, result, self.type()));
    bind(name, CelFunctionBinding.from(id, self.java(), body::apply));
    return this;
  }

  /** {@code self.name(argument)}. */
  <A, B> Functions member(
      String name, CelType result, ValueType<A> self, ValueType<B> argument, BiFunction<A, B, Object> body) {
    var id = id(name, self, argument);
    add(name, CelOverloadDecl.newMemberOverload(id, result, self.type(), argument.type()));
    bind(name, CelFunctionBinding.from(id, self.java(), argument.java(), body::apply));
    return this;
  }

  /** {@code self.name(first, second)}. */
  <A, B, C> Functions member(String name, CelType result, ValueType<A> self, ValueType<B> first, ValueType<C> second,
      TriFunction<A, B, C> body) {
    var id = id(name, self, first, second);
    add(name, CelOverloadDecl.newMemberOverload(id, result, self.type(), first.type(), second.type()));
    bind(name, CelFunctionBinding.from(id, List.of(self.java(), first.java(), second.java()),
        all -> body.apply(self.java().cast(all[0]), first.java().cast(all[1]), second.java().cast(all[2]))));
    return this;
  }

  /** Implements a standard overload. It is bound together with the others of its name, or it would hide them. */
  <A> Functions standard(String name, String overload, Class<A> argument, Function<A, Object> body) {
    bind(name, CelFunctionBinding.from(overload, argument, body::apply));
    return this;
  }

  interface TriFunction<A, B, C> {
    Object apply(A self, B first, C second);
  }

  private static String id(String name, ValueType<?>... types) {
    var id = new StringBuilder("kubernetes_").append(name.replace('.', '_'));
    for (var type : types) {
      id.append('_').append(type.java().getSimpleName());
    }
    return id.toString();
  }

  private void add(String name, CelOverloadDecl overload) {
    overloads.computeIfAbsent(name, _ -> new ArrayList<>()).add(overload);
  }

  private void bind(String name, CelFunctionBinding binding) {
    bindings.computeIfAbsent(name, _ -> new ArrayList<>()).add(binding);
  }

  List<CelFunctionDecl> declarations() {
    return overloads.entrySet().stream()
        .map(each -> CelFunctionDecl.newFunctionDeclaration(each.getKey(), each.getValue())).toList();
  }

  /** Returns the bindings grouped by name, because an overload can often be resolved only at run time. */
  List<CelFunctionBinding> bindings() {
    return bindings.entrySet().stream()
        .flatMap(each -> CelFunctionBinding.fromOverloads(each.getKey(), each.getValue()).stream()).toList();
  }
}
