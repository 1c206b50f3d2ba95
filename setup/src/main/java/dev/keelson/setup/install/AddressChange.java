package dev.keelson.setup.install;

import dev.keelson.base.UserError;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.config.Setting;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;

/** Replaces the address in a machine's configuration if the machine no longer has it, or a flag gives another. */
record AddressChange(MachineConfig stored, Request request, Host host) {
  private static final List<String> KEYS = List.of("node-ip", "advertise-address", "bind-address", "listen-peer-urls",
      "initial-advertise-peer-urls", "listen-client-urls", "advertise-client-urls", "listen-metrics-urls");

  /** Returns the configuration with the current address, without writing it. */
  MachineConfig apply() throws IOException {
    var identity = Identity.fromConfig(stored);
    if (identity.isEmpty()) {
      return stored;
    }
    var old = identity.get().address();
    var own = host.addresses();
    var server = request.ticket().map(_ -> Planner.ticket(request, stored).servers().getFirst());
    var address = request.flag("node-ip")
        .or(() -> request.flag("advertise-address").filter(given -> Identity.isOwn(own, given)))
        .orElseGet(() -> Identity.isOwn(own, old) ? old : Identity.detect(host, own, server));
    return address.equals(old) ? stored : replace(old, address);
  }

  private MachineConfig replace(String old, String address) {
    var settings = new LinkedHashSet<Setting>();
    for (var program : Program.values()) {
      for (var value : stored.values(program).values()) {
        var name = value.key().name();
        var items = value.items().stream().map(item -> item.equals(old) ? address
            : item.replace(Identity.authority(old), Identity.authority(address))).toList();
        // The agent of a server joins through that server.
        boolean isOwnServer = program == Program.AGENT && name.equals(Keys.JOIN) && stored.server("name").isPresent();
        if (!items.equals(value.items()) && (KEYS.contains(name) || isOwnServer)) {
          var written = stored.inMainFile(program, name).filter(_ -> !value.inDropIn()).orElseThrow(() -> new UserError(
              value.place() + " has the former address " + old + ": change it to " + address + ", and run the command"
                  + " again"));
          settings.add(new Setting(written.section(), written.key(), false, items));
        }
      }
    }
    return stored.with(ConfigPlan.HEADER, List.copyOf(settings));
  }
}
