package dev.keelson.localcluster.command;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.Directories;
import dev.keelson.localcluster.kubeconfig.UserContext;
import dev.keelson.localcluster.machine.Account;
import dev.keelson.localcluster.machine.Executor;
import dev.keelson.localcluster.machine.HostInspector;
import dev.keelson.localcluster.machine.SavedSettings;
import dev.keelson.localcluster.plan.DownPlan;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code keelson down}: stops what {@code keelson up} has started. */
@Command(
    name = "down",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Stops the local cluster. Its data is kept, and \"keelson up\" starts it again.")
public final class DownCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Option(names = "--wipe", description = "Also delete its data, its settings and its context in your kubeconfig.")
  private boolean wipes;

  @Mixin
  private final Target target = new Target();

  @Override
  public Integer call() throws IOException {
    var layout = new Layout(target.directory(), Settings.DEFAULT);
    var executor = new Executor(layout, requireNonNull(spec).commandLine().getErr());
    if (!Account.isRoot() && meansClusterOfRoot(layout)) {
      throw new UserError("the cluster belongs to root: run \"sudo " + target.caller().command("down") + "\"");
    }
    // The directory of a running cluster may have been deleted.
    if (!Files.isDirectory(layout.directory())) {
      stop(layout, executor);
      return 0;
    }
    try (var lock = target.lock(executor)) {
      boolean deletes = wipes && (SavedSettings.exist(layout.directory()) || target.caller().isCheckout());
      if (deletes) {
        executor.execute(DownPlan.discardPods(layout));
      }
      stop(layout, executor);
      if (deletes) {
        new UserContext(layout, executor).remove();
        executor.execute(DownPlan.wipe(layout));
        lock.removeDirectoryOnClose();
      }
    }
    return 0;
  }

  private boolean meansClusterOfRoot(Layout layout) {
    return !HostInspector.running(layout).namespaces().isEmpty()
        || (target.isDefault() && !SavedSettings.exist(layout.directory()) && SavedSettings.exist(Directories.SYSTEM));
  }

  private void stop(Layout layout, Executor executor) {
    var running = HostInspector.running(layout);
    executor.execute(DownPlan.stop(layout, running, Account.isRoot(), HostInspector.firewall(layout)));
    if (!running.hasMembers() && !target.caller().isCheckout()) {
      executor.print(SavedSettings.exist(layout.directory()) ? "the cluster is down"
          : "there is no local cluster in " + layout.directory());
    }
  }
}
