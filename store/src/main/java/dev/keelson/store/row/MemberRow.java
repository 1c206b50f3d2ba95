package dev.keelson.store.row;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.CommandCodec;
import dev.keelson.store.model.Member;
import java.util.List;

/** Encodes a member as the command that would add it. */
public final class MemberRow {
  private MemberRow() {}

  public static byte[] encode(Member member) {
    return CommandCodec.encode(new Command.BootstrapMembers(List.of(member)));
  }

  public static Member decode(byte[] value) {
    if (CommandCodec.decode(value) instanceof Command.BootstrapMembers(var members) && members.size() == 1) {
      return members.getFirst();
    }
    throw new IllegalArgumentException("malformed member row");
  }
}
