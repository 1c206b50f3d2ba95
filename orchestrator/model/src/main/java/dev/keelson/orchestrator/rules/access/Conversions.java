package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.WebhookClientConfigField;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.CustomResourceConversionField;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;

/** Validates {@code spec.conversion} of a CustomResourceDefinition. Errors have the paths of v1beta1, as upstream. */
public final class Conversions {
  private Conversions() {}

  static void check(CustomResourceConversionField conversion) {
    var strategy = conversion.strategy();
    var client = client(conversion);
    var versions = conversion.webhook().conversionReviewVersions()
        .shownAs(conversion.pseudoField("conversionReviewVersions"));
    Values.oneOf(strategy, Set.of("None", "Webhook"));
    if (!strategy.is("Webhook")) {
      var unused = "should not be set when strategy is not set to Webhook";
      if (client.present()) {
        client.forbidden(unused);
      }
      if (!versions.blank()) {
        versions.forbidden(unused);
      }
      return;
    }
    if (client.present()) {
      Webhooks.client(client);
    } else {
      client.required("required when strategy is set to Webhook");
    }
    Values.required(versions, Webhooks::reviewVersions);
  }

  /** Returns the client config, which has the same fields as an admission webhook's. */
  private static WebhookClientConfigField client(CustomResourceConversionField conversion) {
    return WebhookClientConfigField.of(
        conversion.pseudoField("webhookClientConfig").with(conversion.webhook().clientConfig().node()));
  }

  /** Rejects replacing a valid CA bundle with a placeholder, which manifests often have for a controller to fill. */
  static void checkCaBundle(CustomResourceConversionField conversion, CustomResourceConversionField old) {
    var bundle = client(conversion).caBundle();
    if (conversion.strategy().is("Webhook") && isPlaceholder(bundle.text())
        && !isPlaceholder(client(old).caBundle().text())) {
      bundle.invalid("unable to load root certificates: unable to parse bytes as PEM block");
    }
  }

  /** Whether a {@code caBundle} is set, but has no certificate. */
  public static boolean isPlaceholder(String bundle) {
    return !bundle.isEmpty()
        && !new String(Base64.getMimeDecoder().decode(bundle), StandardCharsets.UTF_8).contains("-----BEGIN ");
  }
}
