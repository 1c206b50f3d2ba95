package dev.keelson.acceptance.golden;

import dev.keelson.base.time.SystemTime;
import dev.keelson.etcdctl.terminal.Output;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.v2.V2Program;
import dev.keelson.etcdctl.v3.V3Program;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * Runs our etcdctl for one command line after the other, until there are no more: the other end of {@link
 * ResidentEtcdctl}, with the product's jars.
 */
public final class CommandLoop {
  private CommandLoop() {}

  /** Reads how many words there are, the words, API, endpoints and input; writes exit code, output and errors. */
  public static void main(String[] none) throws IOException {
    var requests = new DataInputStream(new BufferedInputStream(System.in));
    var answers = new DataOutputStream(new BufferedOutputStream(System.out));
    for (int count = requests.read(); count >= 0; count = requests.read()) {
      var words = new ArrayList<String>();
      for (int i = 0; i < count; i++) {
        words.add(requests.readUTF());
      }
      answer(words, requests, answers);
      answers.flush();
    }
  }

  private static void answer(List<String> words, DataInputStream requests, DataOutputStream answers)
      throws IOException {
    var api = requests.readUTF();
    var environment = new HashMap<>(System.getenv());
    environment.put("ETCDCTL_API", api);
    environment.put("ETCDCTL_ENDPOINTS", requests.readUTF());
    var input = new ByteArrayInputStream(requests.readUTF().getBytes(StandardCharsets.UTF_8));
    var output = new ByteArrayOutputStream();
    var errors = new ByteArrayOutputStream();
    var terminal = new Terminal(input, new Output(output), new Output(errors), environment, SystemTime.CLOCK);
    int exit = api.equals("2") ? V2Program.run(words, terminal) : V3Program.run(words, terminal);
    terminal.flush();
    answers.writeInt(exit);
    for (var stream : List.of(output, errors)) {
      answers.writeInt(stream.size());
      stream.writeTo(answers);
    }
  }
}
