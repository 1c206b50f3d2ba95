package dev.keelson.etcdctl.command;

import java.util.List;

/** A command: its name, flags, help and action. {@code T} is the type of the action's parameter. */
public record Command<T>(
    String path, String takes, String summary, List<Flag> flags, List<String> examples, Action<T> action) {
  public interface Action<T> {
    void run(T invocation) throws Exception;
  }

  public Command {
    flags = List.copyOf(flags);
    examples = List.copyOf(examples);
  }
}
