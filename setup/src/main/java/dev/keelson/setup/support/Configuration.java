package dev.keelson.setup.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.base.Causes;
import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.config.Value;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.Unit;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Collects the settings of a machine, and the secrets that they contain or name. No file is copied: comments and
 * mistyped keys can hold secrets too, so the parts are written from parsed values.
 */
final class Configuration {
  private static final Set<String> PUBLIC_IN_REGISTRIES =
      Set.of("endpoint", "ca_file", "cert_file", "key_file", "insecure_skip_verify");
  private static final Pattern VARIABLE = Pattern.compile("\\s*(?:export )?([A-Za-z_]+)=[\"']?(.*?)[\"']?\\s*");
  private static final Pattern PUBLIC_VARIABLE = Pattern.compile("(?i)KEELSON_JAVA_OPTS|JAVA_HOME|\\w+_PROXY");
  private static final Pattern SECRET_VARIABLE = Pattern.compile("(?i)JOIN|PASS|TOKEN|SECRET|ACCESS_KEY");
  /** Matches the user info of a URL up to the last @, because people do not escape their passwords. */
  private static final Pattern USER_INFO = Pattern.compile("(?:[\\w+.-]+://)?+(.+)@");

  private final MachineLayout layout;
  private final List<Part> parts = new ArrayList<>();
  private final List<String> secrets = new ArrayList<>();
  private final MachineConfig config;
  private final Installation installation;

  Configuration(MachineLayout layout) throws IOException {
    this.layout = layout;
    MachineConfig valid;
    Installation paths;
    try {
      valid = MachineConfig.read(layout);
      paths = Installation.read(layout);
    } catch (UserError invalid) {
      parts.add(Part.missing("config/settings.txt", String.valueOf(invalid.getMessage())));
      valid = MachineConfig.empty(layout);
      paths = Installation.salvage(layout);
    }
    this.config = valid;
    this.installation = paths;
    if (parts.isEmpty()) {
      add("config/settings.txt", settings());
    }
    addRegistries(config.agent("registries").map(layout.root()::resolve).orElse(layout.registries()));
    for (var unit : Unit.values()) {
      addVariables(unit.fileName().replace(".service", ""));
    }
    List.of(layout.configDirectory(), installation.certDir(), installation.agentData().resolve("pki"))
        .forEach(directory -> secrets.addAll(SecretFiles.readDirectory(directory)));
  }

  /** Returns the configuration, which has no settings if the files are invalid. */
  MachineConfig config() {
    return config;
  }

  Installation installation() {
    return installation;
  }

  List<Part> parts() {
    return List.copyOf(parts);
  }

  Redactor redactor() {
    return new Redactor(secrets);
  }

  private void add(String name, String text) {
    parts.add(new Part(name, () -> text));
  }

  private String settings() {
    var text = new StringBuilder();
    for (var program : Program.values()) {
      text.append(program.command()).append(":\n");
      config.values(program).forEach((name, value) ->
          text.append("  ").append(name).append(": ").append(shown(value)).append("  # " + value.place() + "\n"));
    }
    return text.toString();
  }

  private String shown(Value value) {
    var key = value.key();
    // A discovery URL is secret, because it allows adding a member. The URL in "join" stays readable in logs.
    if (key.isSecret() || key.name().equals("discovery")) {
      secrets.add(key.name().equals("join") ? value.text().replaceFirst("@?https?://.*", "") : value.text());
      return Redactor.MARK;
    }
    if (key.isPath() && !key.name().endsWith("log-path")) {
      value.items().forEach(file -> secrets.addAll(SecretFiles.readFile(layout.root().resolve(file), key.name())));
    }
    var text = value.text();
    for (var item : value.items()) {
      text = item.contains("://") ? text.replace(item, withoutUserInfo(item)) : text;
    }
    return text;
  }

  /** @param address a URL, whose scheme may be missing */
  private String withoutUserInfo(String address) {
    var user = USER_INFO.matcher(address);
    if (!user.lookingAt()) {
      return address;
    }
    secrets.add(user.group(1));
    secrets.add(user.group(1).replaceFirst("[^:]*:", ""));
    return address.substring(0, user.start(1)) + Redactor.MARK + address.substring(user.end(1));
  }

  private void addRegistries(Path file) {
    var name = "config/registries.yaml";
    if (!Files.isRegularFile(file)) {
      return;
    }
    try {
      var yaml = new YAMLMapper();
      add(name, yaml.writeValueAsString(publicPart("", yaml.readTree(TextFile.read(file).text()))));
    } catch (JsonProcessingException quotesTheFile) {
      parts.add(Part.missing(name, file + " is not valid YAML"));
    } catch (IOException unreadable) {
      parts.add(Part.missing(name, Causes.of(unreadable)));
    }
  }

  private JsonNode publicPart(String key, JsonNode node) {
    if (node.isObject()) {
      var copy = JsonNodeFactory.instance.objectNode();
      node.forEachEntry((name, value) -> copy.set(name, publicPart(name, value)));
      return copy;
    }
    if (node.isArray()) {
      return JsonNodeFactory.instance.arrayNode()
          .addAll(node.valueStream().map(item -> publicPart(key, item)).toList());
    }
    if (node.isNull() || PUBLIC_IN_REGISTRIES.contains(key)) {
      return key.equals("endpoint") && node.isTextual() ? TextNode.valueOf(withoutUserInfo(node.asText())) : node;
    }
    if (!key.equals("username")) {
      secrets.add(node.asText());
    }
    return TextNode.valueOf(Redactor.MARK);
  }

  private void addVariables(String unit) {
    var name = "config/" + unit + ".env";
    var text = new StringBuilder();
    try {
      for (var line : TextFile.textIfExists(layout.root().resolve("etc/default").resolve(unit)).lines().toList()) {
        var variable = VARIABLE.matcher(line);
        if (variable.matches()) {
          boolean shown = PUBLIC_VARIABLE.matcher(variable.group(1)).matches();
          boolean isProxy = variable.group(1).toUpperCase(Locale.ROOT).endsWith("_PROXY");
          var value = isProxy ? withoutUserInfo(variable.group(2)) : variable.group(2);
          text.append(variable.group(1)).append('=').append(shown ? value : Redactor.MARK).append('\n');
          if (SECRET_VARIABLE.matcher(variable.group(1)).find()) {
            secrets.add(variable.group(2));
          }
        }
      }
    } catch (IOException unreadable) {
      parts.add(Part.missing(name, Causes.of(unreadable)));
    }
    if (!text.isEmpty()) {
      add(name, text.toString());
    }
  }
}
