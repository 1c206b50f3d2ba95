package dev.keelson.localcluster.command;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.localcluster.command.Readiness.NotReadyException;
import dev.keelson.localcluster.hub.HubMain;
import dev.keelson.localcluster.machine.Account;
import dev.keelson.localcluster.machine.Executor;
import dev.keelson.localcluster.machine.HostInspector;
import dev.keelson.localcluster.machine.SavedSettings;
import dev.keelson.localcluster.plan.Caller;
import dev.keelson.localcluster.plan.DownPlan;
import dev.keelson.localcluster.plan.Host;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Prerequisites;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.localcluster.plan.Settings;
import dev.keelson.localcluster.plan.SettingsMerger;
import dev.keelson.localcluster.plan.UpPlan;
import dev.keelson.serving.owner.Administrators;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeSet;

/**
 * Starts a cluster: inspects the machine, plans and executes the steps, and waits until the cluster is ready. The
 * caller holds the directory's lock.
 *
 * @param acceptsHollow whether to fall back to hollow nodes if real ones cannot start
 */
record Up(Path directory, Caller caller, Executor executor, boolean acceptsHollow) {
  private static final Map<Setting, String> HOLLOW = Map.of(Setting.CONTAINERS, "false", Setting.HOLLOW, "3");

  Layout run(Map<Setting, String> given) throws IOException {
    if (DownPlan.isHalfWiped(HostInspector.running(saved()))) {
      executor.print("completing an interrupted \"" + caller.command("down") + " --wipe\" ...");
      executor.execute(DownPlan.wipe(saved()));
    }
    var running = HostInspector.running(saved());
    var layout = new Layout(directory, SettingsMerger.apply(SavedSettings.read(directory), given, running, caller));
    boolean mayFallBack = acceptsHollow && layout.hasContainers() && !running.hasMembers();
    var host = observe(layout);
    var obstacle = Prerequisites.containerProblem(layout, host, caller).filter(_ -> layout.hasContainers());
    if (obstacle.isPresent()) {
      return fallBack(layout, mayFallBack, new UserError(obstacle.get()));
    }
    Prerequisites.checkPorts(layout, saved(), running, host, caller);
    try {
      return start(layout, host);
    } catch (UserError failed) {
      return fallBack(layout, mayFallBack, failed);
    }
  }

  private Layout fallBack(Layout layout, boolean isAllowed, UserError failure) throws IOException {
    if (!isAllowed) {
      throw failure;
    }
    executor.print("cannot start nodes with containers: " + failure.getMessage()
        + ". Starting hollow nodes instead, which only simulate pods.");
    var hollow = new Layout(directory, layout.settings().with(HOLLOW));
    var host = observe(hollow);
    Prerequisites.checkPorts(hollow, saved(), HostInspector.running(hollow), host, caller);
    return start(hollow, host);
  }

  /** A cluster that was down is stopped again if it does not start; its logs stay. */
  private Layout start(Layout layout, Host observed) throws IOException {
    executor.execute(new UpPlan(layout, observed).stopOutdated(saved().settings(), HostInspector.running(layout)));
    var running = HostInspector.running(layout);
    var plan = new UpPlan(layout, observed.with(HostInspector.firewall(layout)));
    var secrets = HostInspector.secrets(layout);
    try (var readiness = new Readiness(layout, executor)) {
      executor.execute(plan.start(running, secrets));
      grantStoreAccess(plan);
      readiness.awaitMembers();
      if (layout.hasContainers()) {
        if (!running.files().contains("join")) {
          readiness.awaitToken(secrets.serverToken().id());
          executor.execute(plan.writeJoinFile(secrets));
        }
        executor.execute(plan.addRoutes(readiness.awaitNodes()));
      }
      executor.execute(plan.startHollow(running));
      if (layout.settings().number(Setting.HOLLOW) > 0) {
        readiness.awaitHollowNodes(layout.settings().number(Setting.HOLLOW));
      }
      return layout;
    } catch (UserError | NotReadyException failed) {
      if (!running.hasMembers()) {
        executor.execute(DownPlan.stop(layout, HostInspector.running(layout), Account.isRoot(),
            HostInspector.firewall(layout)));
      }
      throw new UserError(String.valueOf(failed.getMessage()), failed);
    }
  }

  private void grantStoreAccess(UpPlan plan) throws IOException {
    var sudoUid = System.getenv().getOrDefault("SUDO_UID", "");
    if (Account.isRoot() && sudoUid.matches("\\d{1,10}")) {
      var uids = new TreeSet<>(Administrators.defaultsPlusFile(plan.layout().file(Layout.STORE_ADMINS)));
      if (uids.add(Long.valueOf(sudoUid))) {
        executor.execute(plan.grantStoreAccess(uids));
      }
    }
  }

  private Layout saved() {
    return new Layout(directory, SavedSettings.read(directory).orElse(Settings.DEFAULT));
  }

  private static Host observe(Layout layout) {
    return HostInspector.host(layout,
        new Host.Product(LocalCluster.home(), Path.of(System.getProperty("java.home")), HubMain.command()));
  }
}
