package dev.keelson.acceptance.skips;

import java.lang.reflect.Method;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;

/**
 * Maven reports nothing for a class or a {@link TestFactory} that an assumption has aborted. So each test of such a
 * class is skipped instead, and such a factory returns one skipped test.
 */
public final class ReportedSkips implements InvocationInterceptor, ExecutionCondition {
  private static final ExtensionContext.Namespace SKIPS = ExtensionContext.Namespace.create(ReportedSkips.class);

  @Override
  public void interceptBeforeAllMethod(
      Invocation<Void> setUp, ReflectiveInvocationContext<Method> call, ExtensionContext context) throws Throwable {
    runUnlessAborted(setUp, context);
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return abortOf(context).map(abort -> ConditionEvaluationResult.disabled(abort.getMessage()))
        .orElse(ConditionEvaluationResult.enabled("its class was set up"));
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> setUp, ReflectiveInvocationContext<Method> call, ExtensionContext context) throws Throwable {
    if (context.getRequiredTestMethod().isAnnotationPresent(TestFactory.class)) {
      runUnlessAborted(setUp, context);
    } else {
      setUp.proceed();
    }
  }

  @Override
  @SuppressWarnings("unchecked") // JUnit accepts a single test from any factory
  public <T> T interceptTestFactoryMethod(
      Invocation<T> factory, ReflectiveInvocationContext<Method> call, ExtensionContext context) throws Throwable {
    return runUnlessAborted(factory, context).orElseGet(() -> (T) DynamicTest.dynamicTest("all", () -> {
      throw abortOf(context).orElseThrow();
    }));
  }

  private static <T> Optional<T> runUnlessAborted(Invocation<T> invocation, ExtensionContext context)
      throws Throwable {
    if (abortOf(context).isPresent()) {
      invocation.skip();
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(invocation.proceed());
    } catch (TestAbortedException abort) {
      context.getStore(SKIPS).put(TestAbortedException.class, abort);
      return Optional.empty();
    }
  }

  /** A store also has the values of the enclosing classes. */
  private static Optional<TestAbortedException> abortOf(ExtensionContext context) {
    return Optional.ofNullable(context.getStore(SKIPS).get(TestAbortedException.class, TestAbortedException.class));
  }
}
