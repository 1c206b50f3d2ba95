package dev.keelson.etcdctl.v2.command;

import dev.keelson.etcdctl.v2.client.ClientException;
import dev.keelson.etcdctl.v2.flag.Flag;
import java.io.IOException;
import java.util.List;

/**
 * A command with its flags.
 *
 * @param name one word, or two for a subcommand such as "member add"
 * @param takes the words after the flags, as help shows them
 * @param wraps whether a command line of another program follows after two dashes
 */
public record Command(String name, String takes, String summary, List<Flag> flags, String example, Action action,
    boolean wraps) {
  public interface Action {
    /** A {@link ClientException} that a command does not catch is reported as an error of the server. */
    void run(Session session) throws ClientException, IOException, InterruptedException;
  }

  static Command of(String name, String takes, String summary, String example, Action action, Flag... flags) {
    return new Command(name, takes, summary, List.of(flags), example, action, false);
  }

  /** Returns the first word of the name. */
  public String group() {
    var blank = name.indexOf(' ');
    return blank < 0 ? name : name.substring(0, blank);
  }

  public boolean isSubcommand() {
    return name.indexOf(' ') > 0;
  }

  /** Returns the last word of the name. */
  public String subcommand() {
    return name.substring(name.indexOf(' ') + 1);
  }
}
