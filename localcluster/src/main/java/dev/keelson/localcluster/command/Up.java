package dev.keelson.localcluster.command;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.localcluster.command.Readiness.NotReadyException;
import dev.keelson.localcluster.hub.HubMain;
import dev.keelson.localcluster.machine.Account;
import dev.keelson.localcluster.machine.Executor;
import dev.keelson.localcluster.machine.Observer;
import dev.keelson.localcluster.machine.SavedSettings;
import dev.keelson.localcluster.plan.Caller;
import dev.keelson.localcluster.plan.Changes;
import dev.keelson.localcluster.plan.DownPlan;
import dev.keelson.localcluster.plan.Host;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Obstacles;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.localcluster.plan.Settings;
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
    if (DownPlan.isHalfWiped(Observer.running(saved()))) {
      executor.say("completing an interrupted \"" + caller.command("down") + " --wipe\" ...");
      executor.execute(DownPlan.wipe(saved()));
    }
    var running = Observer.running(saved());
    var layout = new Layout(directory, Changes.apply(SavedSettings.read(directory), given, running, caller));
    boolean mayFallBack = acceptsHollow && layout.hasContainers() && !running.hasMembers();
    var host = observe(layout);
    var obstacle = Obstacles.toContainers(layout, host, caller).filter(_ -> layout.hasContainers());
    if (obstacle.isPresent()) {
      return fallBack(layout, mayFallBack, new UserError(obstacle.get()));
    }
    Obstacles.checkPorts(layout, saved(), running, host, caller);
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
    executor.say("cannot start nodes with containers: " + failure.getMessage()
        + ". Starting hollow nodes instead, which only simulate pods.");
    var hollow = new Layout(directory, layout.settings().with(HOLLOW));
    var host = observe(hollow);
    Obstacles.checkPorts(hollow, saved(), Observer.running(hollow), host, caller);
    return start(hollow, host);
  }

  /** A cluster that was down is stopped again if it does not start; its logs stay. */
  private Layout start(Layout layout, Host observed) throws IOException {
    executor.execute(new UpPlan(layout, observed).clear(saved().settings(), Observer.running(layout)));
    var running = Observer.running(layout);
    var plan = new UpPlan(layout, observed.with(Observer.firewall(layout)));
    var secrets = Observer.secrets(layout);
    try (var readiness = new Readiness(layout, executor)) {
      executor.execute(plan.start(running, secrets));
      admitCaller(plan);
      readiness.members();
      if (layout.hasContainers()) {
        if (!running.files().contains("join")) {
          readiness.token(secrets.serverToken().id());
          executor.execute(plan.invite(secrets));
        }
        executor.execute(plan.route(readiness.nodes()));
      }
      executor.execute(plan.startHollow(running));
      if (layout.settings().number(Setting.HOLLOW) > 0) {
        readiness.hollowNodes(layout.settings().number(Setting.HOLLOW));
      }
      return layout;
    } catch (UserError | NotReadyException failed) {
      if (!running.hasMembers()) {
        executor.execute(DownPlan.stop(layout, Observer.running(layout), Account.isRoot(), Observer.firewall(layout)));
      }
      throw new UserError(String.valueOf(failed.getMessage()), failed);
    }
  }

  private void admitCaller(UpPlan plan) throws IOException {
    var sudoUid = System.getenv().getOrDefault("SUDO_UID", "");
    if (Account.isRoot() && sudoUid.matches("\\d{1,10}")) {
      var uids = new TreeSet<>(Administrators.withThoseIn(plan.layout().file(Layout.STORE_ADMINS)));
      if (uids.add(Long.valueOf(sudoUid))) {
        executor.execute(plan.admit(uids));
      }
    }
  }

  private Layout saved() {
    return new Layout(directory, SavedSettings.read(directory).orElse(Settings.DEFAULT));
  }

  private static Host observe(Layout layout) {
    return Observer.host(layout,
        new Host.Product(LocalCluster.home(), Path.of(System.getProperty("java.home")), HubMain.command()));
  }
}
