package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.Addresses;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.HostAliasField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.value.Names;
import java.util.List;

/** Validates a pod's DNS settings. The limits are those of libc. */
final class Dns {
  private static final int NAMESERVERS_MAX = 3;
  private static final int SEARCHES_MAX = 32;
  private static final int SEARCH_CHARACTERS_MAX = 2048;
  private static final List<String> POLICIES =
      List.of("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None");

  private Dns() {}

  static void policy(PodSpecField spec) {
    Values.oneOf(spec.dnsPolicy(), POLICIES);
  }

  static void config(PodSpecField spec) {
    var config = spec.dnsConfig();
    var servers = config.nameservers();
    if (spec.dnsPolicy().is("None") && !config.present()) {
      config.required("must provide `dnsConfig` when `dnsPolicy` is None");
    } else if (spec.dnsPolicy().is("None") && servers.blank()) {
      servers.required("must provide at least one DNS nameserver when `dnsPolicy` is None");
    } else {
      servers(servers);
      searches(config.searches());
      config.options().stream().filter(option -> option.name().blank())
          .forEach(option -> option.required("must not be empty"));
    }
  }

  private static void servers(ListField<FieldValue> servers) {
    if (servers.size() > NAMESERVERS_MAX) {
      servers.invalid("must not have more than " + NAMESERVERS_MAX + " nameservers");
    }
    servers.forEach(Addresses::ip);
  }

  private static void searches(ListField<FieldValue> searches) {
    if (searches.size() > SEARCHES_MAX) {
      searches.invalid("must not have more than " + SEARCHES_MAX + " search paths");
    }
    if (String.join(" ", Values.texts(searches)).length() > SEARCH_CHARACTERS_MAX) {
      searches.invalid("must not have more than " + SEARCH_CHARACTERS_MAX
          + " characters (including spaces) in the search list");
    }
    for (var search : searches) {
      var name = search.text().endsWith(".") ? search.text().substring(0, search.text().length() - 1) : search.text();
      if (!search.is(".")) {
        Names.searchDomainErrors(name).forEach(problem -> search.invalid(name, problem));
      }
    }
  }

  static void hostAliases(ListField<HostAliasField> aliases) {
    for (var alias : aliases) {
      Addresses.ip(alias.ip());
      alias.hostnames().forEach(Values::subdomain);
    }
  }
}
