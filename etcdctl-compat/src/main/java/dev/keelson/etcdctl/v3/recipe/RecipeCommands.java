package dev.keelson.etcdctl.v3.recipe;

import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Defines the commands {@code lock} and {@code elect}. */
public final class RecipeCommands {
  private RecipeCommands() {}

  public static @Nullable Command<Session> find(String path) {
    return switch (path) {
      case "lock" -> new Command<>(
          path, "<lockname> [exec-command arg1 arg2 ...]", "Hold a lock while a command runs, or until interrupted",
          List.of(Flag.number("ttl", 10, "seconds until the lock is released if this client stops responding")),
          List.of("etcdctl lock nightly -- sh -c './backup; ./report'"), LockCommand::run);
      case "elect" -> new Command<>(
          path, "<election-name> [proposal]", "Campaign in a leader election, or observe one",
          List.of(Flag.bool("listen", "print each elected leader without campaigning").letter('l')),
          List.of("etcdctl elect scheduler $(hostname)", "etcdctl elect scheduler --listen"), ElectCommand::run);
      default -> null;
    };
  }
}
