package dev.keelson.orchestrator.rules.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ConfigMapField;
import dev.keelson.orchestrator.rules.fields.core.v1.SecretField;
import dev.keelson.orchestrator.value.Identifiers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Validates config maps and secrets. */
final class ConfigMapsAndSecrets {
  /** The limit for all values together, so that the object fits into a request to the store. */
  private static final int BYTES_MAX = 1 << 20;

  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String IMMUTABLE_MESSAGE = "field is immutable when `immutable` is set";

  private ConfigMapsAndSecrets() {}

  static void configMap(ConfigMapField map) {
    var data = map.data();
    var binary = map.binaryData();
    var bytes = 0L;
    for (var key : data.keys()) {
      data.key(key).invalidKey(key, Identifiers.configKeyErrors(key));
      if (binary.key(key).present()) {
        data.key(key).invalid(key, "duplicate of key present in binaryData");
      }
      bytes += data.key(key).text().getBytes(StandardCharsets.UTF_8).length;
    }
    for (var key : binary.keys()) {
      binary.key(key).invalidKey(key, Identifiers.configKeyErrors(key));
      bytes += decodedBytes(binary.key(key));
    }
    if (bytes > BYTES_MAX) {
      map.pseudoField("").tooLong(BYTES_MAX);
    }
  }

  private static long decodedBytes(FieldValue value) {
    return value.text().length() * 3L / 4;
  }

  static void secret(SecretField secret) {
    var data = secret.data();
    var bytes = 0L;
    for (var key : data.keys()) {
      data.key(key).invalidKey(key, Identifiers.configKeyErrors(key));
      bytes += decodedBytes(data.key(key));
    }
    if (bytes > BYTES_MAX) {
      data.tooLong(BYTES_MAX);
    }
    checkKeysForType(secret.type().text(), secret);
  }

  private static void checkKeysForType(String type, SecretField secret) {
    var data = secret.data();
    switch (type) {
      case "kubernetes.io/service-account-token" ->
          Values.requiredText(secret.metadata().annotations().key("kubernetes.io/service-account.name"));
      case "kubernetes.io/dockercfg" -> json(data.key(".dockercfg"));
      case "kubernetes.io/dockerconfigjson" -> json(data.key(".dockerconfigjson"));
      case "kubernetes.io/basic-auth" -> {
        if (!data.key("username").present() && !data.key("password").present()) {
          data.key("username").required("");
          data.key("password").required("");
        }
      }
      case "kubernetes.io/ssh-auth" -> Values.requiredText(data.key("ssh-privatekey"));
      case "kubernetes.io/tls" -> {
        for (var key : List.of("tls.crt", "tls.key")) {
          if (!data.key(key).present()) {
            data.key(key).required("");
          }
        }
      }
      default -> { }
    }
  }

  private static void json(FieldValue value) {
    if (!value.present()) {
      value.required("");
      return;
    }
    try {
      var text = new String(value.node().binaryValue(), StandardCharsets.UTF_8).strip();
      if (text.isEmpty()) {
        value.invalid("<secret contents redacted>", "unexpected end of JSON input");
      } else if (Character.isLetter(text.charAt(0)) && "tfn".indexOf(text.charAt(0)) < 0) {
        value.invalid("<secret contents redacted>",
            "invalid character '" + text.charAt(0) + "' looking for beginning of value");
      } else if (!JSON.readTree(text).isObject()) {
        value.invalid("<secret contents redacted>", "json: cannot unmarshal into an object");
      }
    } catch (JsonProcessingException notJson) {
      value.invalid("<secret contents redacted>", notJson.getOriginalMessage());
    } catch (IOException notBase64) {
      value.invalid("<secret contents redacted>", "illegal base64 data");
    }
  }

  static void configMapUpdate(ConfigMapField map, ConfigMapField old) {
    checkImmutable(old, map.immutable(), List.of(map.data(), map.binaryData()));
    configMap(map);
  }

  static void secretUpdate(SecretField secret, SecretField old) {
    Values.unchanged(secret.type(), old.type());
    checkImmutable(old, secret.immutable(), List.of(secret.data()));
    secret(secret);
  }

  private static void checkImmutable(FieldValue old, FieldValue immutable, List<FieldValue> fields) {
    if (!immutable.in(old).flag()) {
      return;
    }
    if (!immutable.flag()) {
      immutable.forbidden(IMMUTABLE_MESSAGE);
    }
    for (var field : fields) {
      var before = field.in(old);
      if (!field.sameAs(before) || Values.keysChanged(field, before)) {
        field.forbidden(IMMUTABLE_MESSAGE);
      }
    }
  }
}
