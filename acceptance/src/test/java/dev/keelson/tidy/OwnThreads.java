package dev.keelson.tidy;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;

/** Recognises code that starts a thread or sleeps without {@code base.worker}, and lists the classes that may. */
final class OwnThreads {
  static final String LIST = "own-threads.txt";

  /** Methods and constructors by their class. */
  private static final Map<String, Pattern> REFUSED = Map.of(
      "java.lang.Thread", Pattern.compile("<init>|ofVirtual|ofPlatform|startVirtualThread|sleep"),
      "java.util.Timer", Pattern.compile("<init>"),
      "java.util.concurrent.Executors", Pattern.compile("new.*"),
      "java.util.concurrent.ThreadPoolExecutor", Pattern.compile("<init>"),
      "java.util.concurrent.ScheduledThreadPoolExecutor", Pattern.compile("<init>"),
      "java.util.concurrent.ForkJoinPool", Pattern.compile("<init>|commonPool"),
      "java.util.concurrent.CompletableFuture", Pattern.compile("delayedExecutor"),
      "java.util.concurrent.TimeUnit", Pattern.compile("sleep"),
      "java.util.concurrent.locks.LockSupport", Pattern.compile("park.*"),
      "dev.keelson.base.time.Time", Pattern.compile("pause"));

  private OwnThreads() {}

  static DescribedPredicate<JavaAccess<?>> threadOrSleep() {
    // There are many accesses, but few names.
    var owners = new HashMap<String, List<String>>();
    return describe("starts a thread or sleeps; use Worker, Threads or Wait", access -> usesCommonPool(access)
        || owners.computeIfAbsent(access.getName(), OwnThreads::classesThatRefuse).stream()
            .anyMatch(access.getTargetOwner()::isAssignableTo));
  }

  private static List<String> classesThatRefuse(String name) {
    return REFUSED.entrySet().stream().filter(refused -> refused.getValue().matcher(name).matches())
        .map(Map.Entry::getKey).toList();
  }

  private static boolean usesCommonPool(JavaAccess<?> access) {
    return access instanceof JavaCodeUnitAccess<?> call && call.getName().endsWith("Async")
        && call.getTargetOwner().getPackageName().equals("java.util.concurrent")
        && call.getTarget().getRawParameterTypes().stream().noneMatch(type -> type.isEquivalentTo(Executor.class));
  }

  /** The qualified names of the exempt classes. A line without a reason exempts nothing. */
  static List<String> exempt() {
    try (var file = Objects.requireNonNull(OwnThreads.class.getResourceAsStream("/" + LIST))) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines()
          .filter(line -> line.matches("[\\w.]+: \\w.*"))
          .map(line -> "dev.keelson." + line.substring(0, line.indexOf(':'))).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The name of the top-level class. */
  static String fileOf(JavaClass type) {
    return type.getName().replaceFirst("\\$.*", "");
  }
}
