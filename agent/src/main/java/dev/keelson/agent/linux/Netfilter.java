package dev.keelson.agent.linux;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import jnr.ffi.LibraryLoader;
import jnr.ffi.annotations.In;
import jnr.ffi.annotations.Out;
import jnr.ffi.types.ssize_t;

/**
 * Queries the kernel's packet filter, in the network namespace in which it was opened. A query takes microseconds,
 * whereas starting {@code nft} takes milliseconds. Not thread-safe: each instance belongs to the worker that syncs its
 * rules. The socket is closed when the object is garbage-collected.
 */
public final class Netfilter {
  private static final Sockets SOCKETS = LibraryLoader.create(Sockets.class).load("c");
  private static final Cleaner CLEANER = Cleaner.create();

  // From the kernel's headers netlink.h, nf_tables.h and ip_tables.h.
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int AF_NETLINK = 16;
  private static final int SOCK_RAW = 3;
  private static final int NETLINK_NETFILTER = 12;
  private static final int IPPROTO_IPV6 = 41;
  private static final int IPPROTO_RAW = 255;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int NLM_F_REQUEST = 1;
  private static final int NLM_F_DUMP = 0x300;
  private static final int NLMSG_ERROR = 2;
  private static final int NLMSG_DONE = 3;
  private static final int GET_TABLE = 0xa01;
  private static final int GET_CHAIN = 0xa04;
  private static final int GET_RULE = 0xa07;
  private static final int GET_GENERATION = 0xa10;
  private static final int TABLE_NAME = 1;
  private static final int TABLE_HANDLE = 4;
  private static final int CHAIN_HANDLE = 2;
  private static final int CHAIN_NAME = 3;
  private static final int RULE_CHAIN = 2;
  private static final int RULE_HANDLE = 3;
  private static final int GENERATION_ID = 1;
  private static final int IPT_SO_GET_INFO = 64;
  private static final int IPT_GETINFO_BYTES = 84;
  private static final int HEADER_BYTES = 16;
  private static final int ATTRIBUTES_OFFSET = 20;
  /** The kernel puts at most 32 KiB into one datagram of a dump. */
  private static final int DATAGRAM_BYTES = 32_768;

  private final int socket;
  private final byte[] buffer = new byte[DATAGRAM_BYTES];
  private int sequence;

  /** Functions of the C library. */
  public interface Sockets {
    int socket(int family, int type, int protocol);

    @ssize_t
    long send(int file, @In byte[] data, @ssize_t long bytes, int flags);

    @ssize_t
    long recv(int file, @Out byte[] data, @ssize_t long bytes, int flags);

    int getsockopt(int file, int level, int option, @In @Out byte[] value, @In @Out int[] bytes);

    int close(int file);
  }

  private record Attribute(int type, String text) {}

  private Netfilter(int socket) {
    this.socket = socket;
  }

  public static Netfilter open() throws IOException {
    int socket = Syscalls.check(SOCKETS.socket(AF_NETLINK, SOCK_RAW | Syscalls.O_CLOEXEC, NETLINK_NETFILTER),
        "open a socket to", "netfilter");
    var netfilter = new Netfilter(socket);
    CLEANER.register(netfilter, () -> SOCKETS.close(socket));
    return netfilter;
  }

  /** Returns a value that changes with each transaction of nftables. */
  public String generation() throws IOException {
    return String.join("", query(GET_GENERATION, 0, GENERATION_ID));
  }

  /**
   * Returns a value that changes when the chain, its table or one of its rules is added or deleted; empty without the
   * chain.
   *
   * @param family {@code ip}, {@code ip6} or {@code inet}
   */
  public Optional<String> chainFingerprint(String family, String table, String chain) throws IOException {
    int number = switch (family) {
      case "ip" -> AF_INET;
      case "ip6" -> AF_INET6;
      case "inet" -> 1;
      default -> throw new IllegalArgumentException("unknown family " + family);
    };
    var inTable = new Attribute(TABLE_NAME, table);
    var handles = query(GET_CHAIN, number, CHAIN_HANDLE, inTable, new Attribute(CHAIN_NAME, chain));
    if (handles.isEmpty()) {
      return Optional.empty();
    }
    handles.addAll(query(GET_TABLE, number, TABLE_HANDLE, inTable));
    handles.addAll(query(GET_RULE, number, RULE_HANDLE, inTable, new Attribute(RULE_CHAIN, chain)));
    return Optional.of(String.join(" ", handles));
  }

  /**
   * Returns the sizes of a table of iptables-legacy and of its built-in chains, in the namespace of the calling thread;
   * empty if the table is not in use.
   */
  public static Optional<String> legacyTableFingerprint(boolean ipv6, String table) throws IOException {
    // Querying a table that is not listed would create it.
    var names = Path.of("/proc/thread-self/net", ipv6 ? "ip6_tables_names" : "ip_tables_names");
    if (!Files.exists(names) || !Files.readAllLines(names).contains(table)) {
      return Optional.empty();
    }
    int raw = Syscalls.check(SOCKETS.socket(ipv6 ? AF_INET6 : AF_INET, SOCK_RAW | Syscalls.O_CLOEXEC, IPPROTO_RAW),
        "open a socket to", "iptables");
    try {
      var info = Arrays.copyOf(table.getBytes(StandardCharsets.US_ASCII), IPT_GETINFO_BYTES);
      Syscalls.check(SOCKETS.getsockopt(raw, ipv6 ? IPPROTO_IPV6 : 0, IPT_SO_GET_INFO, info, new int[] {info.length}),
          "query the table", table);
      return Optional.of(HexFormat.of().formatHex(info));
    } finally {
      int _ = SOCKETS.close(raw);
    }
  }

  /** Returns the attribute {@code wanted} of each object in the response, in hexadecimal. */
  private List<String> query(int type, int family, int wanted, Attribute... attributes) throws IOException {
    boolean dump = type == GET_RULE;
    var request = ByteBuffer.wrap(buffer).order(ByteOrder.nativeOrder()).putInt(0).putShort((short) type)
        .putShort((short) (NLM_F_REQUEST | (dump ? NLM_F_DUMP : 0))).putInt(++sequence).putInt(0)
        .put(new byte[] {(byte) family, 0, 0, 0});
    for (var attribute : attributes) {
      var text = attribute.text().getBytes(StandardCharsets.US_ASCII);
      request.putShort((short) (Integer.BYTES + text.length + 1)).putShort((short) attribute.type())
          .put(Arrays.copyOf(text, aligned(text.length + 1)));
    }
    request.putInt(0, request.position());
    try {
      Syscalls.check((int) SOCKETS.send(socket, buffer, request.position(), 0), "send a query to", "netfilter");
      return response(dump, wanted);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** The kernel writes the response during {@code send} and {@code recv}, so there is nothing to wait for. */
  private List<String> response(boolean dump, int wanted) throws IOException {
    var values = new ArrayList<String>();
    var data = ByteBuffer.wrap(buffer).order(ByteOrder.nativeOrder());
    while (true) {
      int end = Syscalls.check((int) SOCKETS.recv(socket, buffer, buffer.length, MSG_DONTWAIT), "query", "netfilter");
      for (int at = 0; at < end; at += aligned(data.getInt(at))) {
        if (data.getInt(at + Long.BYTES) != sequence) {
          continue; // the rest of a response that failed
        }
        int type = data.getShort(at + Integer.BYTES);
        if (type == NLMSG_ERROR && -data.getInt(at + HEADER_BYTES) != Syscalls.ENOENT) {
          throw Syscalls.failure(-data.getInt(at + HEADER_BYTES), "query", "netfilter");
        }
        if (type == NLMSG_ERROR || type == NLMSG_DONE) {
          return values;
        }
        values.add(attribute(data, at, wanted));
        if (!dump) {
          return values;
        }
      }
    }
  }

  private String attribute(ByteBuffer data, int message, int wanted) {
    for (int at = message + ATTRIBUTES_OFFSET; at < message + data.getInt(message); at += aligned(data.getChar(at))) {
      if (data.getChar(at + Short.BYTES) == wanted) {
        return HexFormat.of().formatHex(buffer, at + Integer.BYTES, at + data.getChar(at));
      }
    }
    return "";
  }

  private static int aligned(int bytes) {
    return Math.ceilDiv(bytes, Integer.BYTES) * Integer.BYTES;
  }
}
