package dev.keelson.orchestrator.admission.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Admission;
import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.admission.match.ExpressionCheck;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admissionregistration.v1.WebhookClientConfig;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WebhooksTest {
  private static final String MORE = "[{\"op\":\"add\",\"path\":\"/data/more\",\"value\":\"1\"}]";

  private final Webhooks webhooks =
      new Webhooks(new FakeLookup(), _ -> Decision.noOpinion(), () -> "id-" + called(), () -> Instant.EPOCH);
  private final Reviews maps = Reviews.of("v1", "configmaps");
  private final List<String> called = new ArrayList<>();

  private int called() {
    return called.size();
  }

  /** Says what its URL says. */
  private JsonNode call(WebhookClientConfig client, JsonNode question, Duration limit) throws CallFailed {
    var request = question.path("request");
    called.add(client.json().path("url").asText() + " " + request.path("object").path("data"));
    var answer = Yaml.object("{response: {allowed: true}}");
    var response = answer.withObjectProperty("response");
    response.set("uid", request.path("uid"));
    switch (client.json().path("url").asText()) {
      case "silent" -> throw new CallFailed("nobody there");
      case "deny" -> response.put("allowed", false).set("status", Yaml.node("{message: not so, code: 418}"));
      case "add" -> response.put("patch", MORE.getBytes(StandardCharsets.UTF_8));
      case "grow" -> response.put("patch", MORE.replace("more", "k" + request.path("object").path("data").size())
          .getBytes(StandardCharsets.UTF_8));
      default -> { }
    }
    return Yaml.node(answer.toString());
  }

  private void configure(String name, String url, String more) {
    webhooks.put(ApiObject.of(Yaml.object("{metadata: {name: " + name + "}, webhooks: [{name: " + name + ".example.com,"
        + " clientConfig: {url: " + url + "}, sideEffects: None, admissionReviewVersions: [v1], rules: [{apiGroups:"
        + " [''], apiVersions: [v1], operations: [CREATE], resources: ['*']}], " + more + "}]}")));
  }

  private Review map() {
    return maps.create("{'metadata':{'namespace':'n','name':'a','labels':{'l':'1'}},'data':{'a':'b'}}");
  }

  private ObjectNode mutated() {
    var review = map();
    new MutatingWebhooks(webhooks, this::call, (_, object) -> object).mutate(review);
    return review.object().orElseThrow();
  }

  @Test
  void each_sees_what_those_before_it_have_changed() {
    configure("b", "look", "failurePolicy: Fail");
    configure("a", "add", "failurePolicy: Fail");
    assertEquals(Yaml.node("{a: b, more: '1'}"), mutated().path("data"));
    assertEquals(List.of("add {\"a\":\"b\"}", "look {\"a\":\"b\",\"more\":\"1\"}"), called);
  }

  @Test
  void one_that_asks_for_it_is_called_again_after_a_change() {
    configure("a", "look", "reinvocationPolicy: IfNeeded");
    configure("b", "add", "reinvocationPolicy: Never");
    mutated();
    assertEquals(List.of("look {\"a\":\"b\"}", "add {\"a\":\"b\"}", "look {\"a\":\"b\",\"more\":\"1\"}"), called);
  }

  @Test
  void one_is_called_again_only_once_and_after_all_others() {
    configure("a", "look", "reinvocationPolicy: IfNeeded");
    configure("b", "add", "reinvocationPolicy: Never");
    configure("c", "grow", "reinvocationPolicy: Never");
    var data = mutated().path("data");
    assertEquals(List.of("look", "add", "grow", "look"), urls());
    assertEquals("look " + data, called.getLast());
  }

  @Test
  void a_change_in_the_second_pass_is_shown_to_later_ones_and_starts_no_third() {
    configure("a", "grow", "reinvocationPolicy: IfNeeded");
    configure("b", "add", "reinvocationPolicy: Never");
    configure("c", "look", "reinvocationPolicy: IfNeeded");
    mutated();
    assertEquals(List.of("grow", "add", "look", "grow", "look"), urls());
  }

  @Test
  void built_in_plugins_see_what_a_webhook_has_added() {
    Mutator copying = review -> {
      var data = review.object().orElseThrow().withObjectProperty("data");
      data.put("copy", data.path("more").asText());
    };
    var admission = new Admission(
        List.of(copying, new MutatingWebhooks(webhooks, this::call, (_, object) -> object)), List.of());
    configure("a", "add", "reinvocationPolicy: IfNeeded");
    var review = map();
    admission.mutate(review);
    assertEquals("1", review.object().orElseThrow().at("/data/copy").asText());
    assertEquals(List.of("add", "add"), urls(), "and the webhook sees what they have made of it");
  }

  private List<String> urls() {
    return called.stream().map(call -> call.substring(0, call.indexOf(' '))).toList();
  }

  @Test
  void a_no_is_passed_on_in_the_servers_words() {
    configure("a", "deny", "failurePolicy: Ignore");
    var refusal = assertThrows(Refusal.class, () -> new ValidatingWebhooks(webhooks, this::call).check(map()));
    assertEquals("admission webhook \"a.example.com\" denied the request: not so", refusal.text());
    assertEquals(418, refusal.code());
  }

  @Test
  void silence_is_a_no_only_if_it_has_to_be() {
    configure("a", "silent", "failurePolicy: Ignore");
    new ValidatingWebhooks(webhooks, this::call).check(map());
    configure("a", "silent", "failurePolicy: Fail");
    var refusal = assertThrows(Refusal.class, () -> new ValidatingWebhooks(webhooks, this::call).check(map()));
    assertEquals("Internal error occurred: failed calling webhook \"a.example.com\": nobody there", refusal.text());
  }

  @Test
  void a_failed_call_is_remembered_until_any_response() {
    configure("a", "deny", "failurePolicy: Ignore");
    new ValidatingWebhooks(webhooks, (_, _, _) -> {
      throw new CallFailed("bad certificate");
    }).check(map());
    assertEquals("bad certificate", webhooks.outage("a", "a.example.com").orElseThrow().error());
    assertThrows(Refusal.class, () -> new ValidatingWebhooks(webhooks, this::call).check(map()));
    assertTrue(webhooks.outage("a", "a.example.com").isEmpty());
  }

  @Test
  void selectors_and_conditions_say_who_is_asked() {
    configure("a", "one", "objectSelector: {matchLabels: {l: '2'}}");
    configure("b", "two", "matchConditions: [{name: c, expression: \"request.name == 'b'\"}]");
    configure("c", "three", "matchConditions: [{name: c, expression: \"request.name == 'a'\"}]");
    new ValidatingWebhooks(webhooks, this::call).check(map());
    assertEquals(List.of("three {\"a\":\"b\"}"), called);
    webhooks.remove(ApiObject.of(Yaml.object("{metadata: {name: c}}")));
    new ValidatingWebhooks(webhooks, this::call).check(map());
    assertTrue(called.size() == 1, "nobody else has asked for it");
  }

  /** As one that an older server has taken. */
  @Test
  void a_stored_condition_that_is_none_fails_as_the_webhook_says() {
    configure("a", "one", "failurePolicy: Ignore, matchConditions: [{name: c, expression: 'none('}]");
    new ValidatingWebhooks(webhooks, this::call).check(map());
    configure("a", "one", "failurePolicy: Fail, matchConditions: [{name: c, expression: 'none('}]");
    assertEquals(403,
        assertThrows(Refusal.class, () -> new ValidatingWebhooks(webhooks, this::call).check(map())).code());
    configure("a", "one", "matchConditions: [{name: c, expression: 'none('}, {name: d, expression: 'false'}]");
    new ValidatingWebhooks(webhooks, this::call).check(map());
    assertEquals(List.of(), called);
  }

  @Test
  void conditions_are_checked_when_they_are_written() {
    var configuration = Yaml.object("{webhooks: [{matchConditions: [{expression: \"request.nme == 'b'\"}]}]}");
    assertEquals("webhooks[0].matchConditions[0].expression: Invalid value: \"request.nme == 'b'\": compilation failed:"
        + " ERROR: <input>:1:8: undefined field 'nme'", ExpressionCheck.webhookErrors(
            ApiObject.of(configuration), ApiObject.of(MissingNode.getInstance()), Release.LATEST)
        .getFirst().text().lines().findFirst().orElse(""));
    assertEquals(List.of(),
        ExpressionCheck.webhookErrors(ApiObject.of(
            configuration), ApiObject.of(configuration.deepCopy()), Release.LATEST));
  }
}
