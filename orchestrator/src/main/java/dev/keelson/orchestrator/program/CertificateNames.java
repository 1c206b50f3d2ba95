package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Names;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The names in the API server's certificate that the operator adds. */
final class CertificateNames {
  @Option(names = "--tls-san", paramLabel = "NAME", split = ",", converter = NameConverter.class,
      description = "Additional host name or IP address for the API server's certificate, for example that of a load"
          + " balancer; may be repeated.")
  private List<String> given = new ArrayList<>();

  private Optional<InetAddress> virtualAddress = Optional.empty();

  List<String> given() {
    return List.copyOf(given);
  }

  /** Uses these names if the operator has set none. */
  void inherit(List<String> names) {
    if (given.isEmpty()) {
      given = names;
    }
  }

  void setVirtualAddress(Optional<InetAddress> address) {
    virtualAddress = address;
  }

  ServingNames all() {
    var hosts = new ArrayList<String>();
    var addresses = new ArrayList<>(virtualAddress.stream().toList());
    given.forEach(name -> IpSyntax.parse(name).ifPresentOrElse(addresses::add, () -> hosts.add(name)));
    return new ServingNames(hosts, addresses);
  }

  /** Accepts IP addresses, host names and wildcard names. */
  static final class NameConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      var name = text.strip().toLowerCase(Locale.ROOT);
      var address = IpSyntax.parse(name);
      boolean isValid = address.isPresent() ? !address.get().isAnyLocalAddress()
          : !name.matches("[0-9.]*") && Names.subdomainErrors(name.replaceFirst("^\\*\\.", "")).isEmpty();
      if (!isValid) {
        throw new TypeConversionException("\"" + text + "\" is not a host name or the IP address of a host: write it"
            + " like api.example.com or 10.0.0.100, without scheme and port");
      }
      return name;
    }
  }
}
