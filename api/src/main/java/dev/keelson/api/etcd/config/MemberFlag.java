package dev.keelson.api.etcd.config;

import java.util.List;
import java.util.Optional;

/** The name and form of one of etcd's flags, for programs that pass flags on to {@link Settings#read}. */
public record MemberFlag(String name, boolean isBoolean, boolean isList) {
  public static List<MemberFlag> all() {
    return Flags.ALL.stream().map(MemberFlag::of).toList();
  }

  /** Also finds a flag by its former name, which begins with {@code experimental-}. */
  public static Optional<MemberFlag> named(String name) {
    return Flags.named(name).map(MemberFlag::of);
  }

  private static MemberFlag of(Flag flag) {
    return new MemberFlag(flag.name(), flag.kind() == Flag.Kind.BOOL, flag.kind() == Flag.Kind.LIST);
  }
}
