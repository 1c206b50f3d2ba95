package dev.keelson.agent.program;

import dev.keelson.agent.pod.environment.NodeResolvers;
import java.io.IOException;
import java.nio.file.Files;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The agent's flags for name resolution. */
final class DnsOptions {
  @Option(names = "--resolv-conf", paramLabel = "FILE", defaultValue = NodeResolvers.DEFAULT_FILE,
      converter = ResolvConfConverter.class,
      description = "Resolver configuration file. Pods inherit it, and cluster DNS forwards to its name servers; empty"
          + " for none (default: ${DEFAULT-VALUE}).")
  private String resolvConf = NodeResolvers.DEFAULT_FILE;

  NodeResolvers resolvers() {
    return NodeResolvers.of(resolvConf);
  }

  /** Rejects a missing or unreadable file, except the default one, which may appear only when the network is up. */
  static final class ResolvConfConverter implements ITypeConverter<String> {
    @Override
    public String convert(String path) {
      var resolvers = NodeResolvers.of(path);
      if (!path.equals(NodeResolvers.DEFAULT_FILE) && resolvers.file().isPresent()) {
        if (!Files.exists(resolvers.file().get()) || Files.isDirectory(resolvers.file().get())) {
          throw new TypeConversionException(resolvers.path() + " is not a file; create it or correct the path");
        }
        try {
          var _ = resolvers.read();
        } catch (IOException unreadable) {
          throw new TypeConversionException(String.valueOf(unreadable.getMessage()));
        }
      }
      return resolvers.path();
    }
  }
}
