package dev.keelson.localcluster.kubectl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TranslationTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A tilde stands for a space within a word. */
  private static List<String> words(String line) {
    return List.of(line.split(" ", -1)).stream().map(word -> word.replace('~', ' ')).toList();
  }

  private static Translation translate(String line) {
    return Translation.of(words(line));
  }

  private static JsonNode object(String line) throws IOException {
    return JSON.readTree(translate(line).manifest().orElseThrow());
  }

  private static JsonNode json(String text) throws IOException {
    return JSON.readTree(text.replace('\'', '"'));
  }

  @ParameterizedTest
  @ValueSource(strings = {"get pods", "-n run get pods", "get -f web.yaml", "get --raw=/healthz", "get --help",
      "run --help", "exec web -- ls -l", "exec web", "exec -it web -c side -- sh", "logs -f run", "apply -f @file",
      "run web --image=nginx --restart=Never", "run -it --rm shell --image=busybox -- sh", "label pod exec run=get",
      "scale deploy/web --replicas 8", "--help", "exec web -- tool --record"})
  void current_forms_are_passed_on_as_typed(String line) {
    assertEquals(new Translation(words(line), Optional.empty(), List.of()), translate(line));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      get                                     | api-resources
      --context lab get                       | api-resources --context=lab
      exec web bash                           | exec web -- bash
      exec -it web nslookup blah              | exec web --stdin --tty -- nslookup blah
      -n shop exec web -c side env            | exec web --namespace=shop --container=side -- env
      exec web bash -n shop -c side           | exec web --namespace=shop --container=side -- bash
      exec web ps -ef                         | exec web -- ps -ef
      exec -i web tail -n 5 -F log            | exec web --stdin -- tail -n 5 -F log
      exec web sh -c echo~hello               | exec web -- sh -c echo~hello
      exec -f web.yaml date                   | exec --filename=web.yaml -- date
      run a --image b --generator=run-pod/v1  | run a --image=b
      run a --image b --restart Never --dry-run x | run a --image=b --restart=Never --dry-run=client -- x
      """)
  void an_old_form_becomes_the_current_one_and_shows_it(String old, String current) {
    assertEquals(new Translation(words(current), Optional.empty(), List.of(Translation.currentForm(words(current)))),
        translate(old));
  }

  @Test
  void run_creates_a_deployment_whose_container_and_label_have_its_name() throws IOException {
    var line = "run pingpong --image alpine ping goo.gl";
    assertEquals(json("""
        {'apiVersion': 'apps/v1', 'kind': 'Deployment', 'status': {},
         'metadata': {'creationTimestamp': null, 'name': 'pingpong', 'labels': {'run': 'pingpong'}},
         'spec': {'replicas': 1, 'selector': {'matchLabels': {'run': 'pingpong'}}, 'strategy': {},
          'template': {'metadata': {'creationTimestamp': null, 'labels': {'run': 'pingpong'}}, 'spec': {'containers': [
           {'name': 'pingpong', 'image': 'alpine', 'args': ['ping', 'goo.gl'], 'resources': {}}]}}}}"""), object(line));
    assertEquals(words("create --filename=-"), translate(line).arguments());
    assertEquals("With current kubectl: kubectl create deployment pingpong --image=alpine -- ping goo.gl",
        translate(line).notes().getFirst());
  }

  @Test
  void labels_replace_the_default_and_record_keeps_the_command() throws IOException {
    var deployment = object("run --image=nginx --port=80 --labels=inovex=class --record --replicas=3 my-nginx");
    assertEquals(json("{'inovex': 'class'}"), deployment.at("/spec/selector/matchLabels"));
    assertEquals(json("{'inovex': 'class'}"), deployment.at("/spec/template/metadata/labels"));
    assertEquals(3, deployment.at("/spec/replicas").asInt());
    assertEquals("kubectl run my-nginx --image=nginx --labels=inovex=class --port=80 --record=true --replicas=3",
        deployment.at("/metadata/annotations").path(Translation.CHANGE_CAUSE).asText());
  }

  @Test
  void record_of_other_verbs_is_left_to_kubectl_and_its_replacement_is_named() {
    var line = "expose deployment web -l a=b --record";
    assertEquals(new Translation(words(line), Optional.empty(), List.of(Translation.recordNote())), translate(line));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --restart=Always               | apps/v1 Deployment            | /spec/template                  | ''
      --generator=deployment/v1beta1 | extensions/v1beta1 Deployment | /spec/template                  | ''
      --generator run/v1             | v1 ReplicationController      | /spec/template                  | ''
      --restart=OnFailure            | batch/v1 Job                  | /spec/template                  | OnFailure
      --generator=job/v1             | batch/v1 Job                  | /spec/template                  | Never
      --schedule=0~*~*~*~*           | batch/v1 CronJob              | /spec/jobTemplate/spec/template | OnFailure
      --schedule @daily --restart=Never | batch/v1 CronJob           | /spec/jobTemplate/spec/template | Never
      """)
  void flags_select_the_kind(String flags, String type, String template, String restart) throws IOException {
    var object = object("run a --image=b " + flags);
    assertEquals(type, object.path("apiVersion").asText() + " " + object.path("kind").asText());
    assertEquals(restart, object.at(template + "/spec/restartPolicy").asText());
    assertEquals("a", object.at(template + "/metadata/labels/run").asText());
  }

  @Test
  void every_flag_for_the_container_reaches_it() throws IOException {
    assertEquals(json("""
        {'serviceAccountName': 'robot', 'nodeName': 'node2', 'containers': [
         {'name': 'a', 'image': 'b', 'command': ['sh', '-c', 'date'], 'imagePullPolicy': 'Never',
          'env': [{'name': 'X', 'value': '1,2'}, {'name': 'Y', 'value': 'c=d'}],
          'securityContext': {'privileged': true}, 'ports': [{'containerPort': 80, 'hostPort': 8080}],
          'resources': {'limits': {'cpu': '1', 'memory': '1Gi'}, 'requests': {'cpu': '100m'}}}]}"""),
        object("run a --image=b --env X=1,2 --env=Y=c=d --port 80 --hostport=8080 --limits=cpu=1,memory=1Gi"
            + " --requests cpu=100m --serviceaccount=robot --image-pull-policy=Never --privileged"
            + " --overrides={\"spec\":{\"template\":{\"spec\":{\"nodeName\":\"node2\"}}}} --command -- sh -c date")
            .at("/spec/template/spec"));
  }

  @Test
  void a_pod_gets_the_dropped_flags_as_overrides() throws IOException {
    var arguments = translate("run a -it --rm --image=b --limits=cpu=1 -- sh").arguments();
    assertEquals(words("run a --stdin --tty --rm --image=b"), arguments.subList(0, 6));
    assertEquals(json("""
        {'name': 'a', 'image': 'b', 'args': ['sh'], 'resources': {'limits': {'cpu': '1'}}, 'stdin': true, 'tty': true,
         'stdinOnce': true}"""), JSON.readTree(arguments.get(6).replace("--overrides=", "")).at("/spec/containers/0"));
  }

  @Test
  void expose_adds_a_service() throws IOException {
    var lines = translate("run a --image=b --port=80 --expose").manifest().orElseThrow().lines().toList();
    assertEquals(json("{'selector': {'run': 'a'}, 'ports': [{'port': 80, 'protocol': 'TCP', 'targetPort': 80}]}"),
        JSON.readTree(lines.get(1)).path("spec"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --dry-run -o yaml        | patch --local --type=merge --patch={} --filename=- --output=yaml
      --dry-run=client -ojson  | patch --local --type=merge --patch={} --filename=- --output=json
      --dry-run                | create --filename=- --dry-run=client
      --dry-run=server -o yaml | create --filename=- --dry-run=server --output=yaml
      --dry-run=false -n shop  | create --filename=- --namespace=shop
      --no-such-flag           | create --filename=- --no-such-flag
      """)
  void the_remaining_flags_go_to_kubectl(String flags, String arguments) {
    assertEquals(words(arguments), translate("run a --image=b " + flags).arguments());
  }

  @Test
  void credentials_are_neither_shown_nor_recorded() {
    var translation = translate("--token secret run a --image=b --record");
    assertTrue(translation.arguments().contains("--token=secret"));
    assertFalse((translation.notes() + " " + translation.manifest()).contains("secret"));
    assertFalse(translate("exec --password=secret a b").notes().toString().contains("secret"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a                                         | run needs a name and an image
      --image=b                                 | run needs a name and an image
      a --image                                 | --image needs a value
      a --image=b --replicas=three              | --replicas='three' is not valid
      a --image=b --replicas=9999999999         | give a number from 0 to 2147483647
      a --image=b --port=65536                  | give a number from 1 to 65535
      a --image=b --restart=Sometimes           | --restart=Sometimes is not valid for a Deployment
      a --image=b --restart=Never --replicas=2  | a Pod, which has no replicas
      a --image=b --schedule=@daily --restart=Always | use OnFailure or Never
      a --image=b --schedule=@daily -i          | cannot attach to a CronJob
      a --image=b --generator=cronjob/v1beta1   | a CronJob needs a schedule
      a --image=b --generator=job/v1 --schedule=@daily | a Job has no schedule
      a --image=b --generator=pod               | use one of cronjob/v1,
      a --image=b --labels=a                    | give KEY=VALUE
      a --image=b --expose                      | add --port
      a --image=b --hostport=80                 | add --port
      a --image=b --overrides={                 | not valid JSON
      a --image=b --overrides=[]                | not an object
      """)
  void a_mistake_is_rejected_with_its_cause(String line, String phrase) {
    var message = String.valueOf(assertThrows(UserError.class, () -> translate("run " + line)).getMessage());
    assertTrue(message.contains(phrase), message);
  }
}
