/* Generates command lines, environments and responses that are almost valid, and mutates them. */
#include "fuzz.h"

#include <stdbool.h>
#include <string.h>

#define ONE_OF(array) (array)[below(sizeof(array) / sizeof *(array))]

static uint64_t state;

void seed_random(uint64_t seed) {
  state = seed;
}

size_t below(size_t limit) {
  state = state * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
  return (size_t)(state >> 32) % limit;
}

static void add(struct part *to, const void *from, size_t length) {
  if (length <= PART_BYTES_MAX - to->length) {
    memcpy(to->bytes + to->length, from, length);
    to->length += length;
  }
}

static void add_byte(struct part *to, size_t value) {
  add(to, &(unsigned char){(unsigned char)value}, 1);
}

static void add_text(struct part *to, const char *text) {
  add(to, text, strlen(text));
}

static void add_filler(struct part *to, size_t length) {
  if (length <= PART_BYTES_MAX - to->length) {
    memset(to->bytes + to->length, (int)(1 + below(255)), length);
    to->length += length;
  }
}

static size_t some_length(void) {
  static const size_t edges[] = {0, 1, 93, 100, 101, 127, 128, 16379, 16384, 16385, 50000};
  return below(12) == 0 ? ONE_OF(edges) : below(12);
}

/* ---- command lines and environments ---- */

static const char *const VALUES[] = {"", "a", "0", "1", "60", "007", "-1", "true", "false", "5s", "9999m", "1ms", "l",
    "s", "ASCEND", "DESCEND", "KEY", "VALUE", "694d", "999999999999999999", "9223372036854775808", "\xff\xff", "a\xff",
    "--", "-", "member.test:2379", "http://member.test:1,member.test:2", "https://[::1]:2379", "[]:1", ":", ",",
    "member.test:65535", "member.test:67915", "http://", "unix://socket:1", "ann:secret", "json", "read",
    "7fffffffffffffff", "8000000000000000"};

static void add_value(struct part *to) {
  if (below(10) == 0) {
    add_filler(to, some_length());
  } else {
    add_text(to, ONE_OF(VALUES));
  }
  add_byte(to, 0);
}

static void add_flag(struct part *to) {
  static const char *const flags[] = {"endpoints", "cacert", "cert", "key", "insecure-skip-tls-verify",
      "command-timeout", "consistency", "from-key", "keys-only", "limit", "order", "prefix", "print-value-only", "rev",
      "sort-by", "ignore-lease", "ignore-value", "lease", "prev-kv", "dial-timeout", "user", "password", "write-out",
      "hex", "progress-notify", "ttl", "listen", "interactive", "new-user-password", "no-password", "cluster", "unknown",
      ""};
  static const char *const whole[] = {"-w", "-wjson", "-l", "--user=ann:secret", "--interactive=false", "--prefix"};
  if (below(3) == 0) {
    add_text(to, ONE_OF(whole));
    add_byte(to, 0);
    return;
  }
  add_text(to, "--");
  add_text(to, ONE_OF(flags));
  size_t form = below(3);
  add_byte(to, form == 0 ? '=' : 0);
  if (form < 2) {
    add_value(to);
  }
}

static void generate_arguments(struct part *to) {
  static const char *const commands[][2] = {{"get"}, {"put"}, {"del"}, {"lease", "grant"}, {"endpoint", "health"},
      {"txn"}, {"watch"}, {"lock"}, {"elect"}, {"lease", "keep-alive"}, {"endpoint", "status"}, {"user", "add"},
      {"user", "passwd"}, {"user", "grant-role"}, {"role", "grant-permission"}, {"role", "revoke-permission"},
      {"user", "list"}};
  if (below(8) == 0) {
    add_flag(to);
  }
  const char *const *command = ONE_OF(commands);
  for (int i = 0; i < 2 && command[i] != NULL; i++) {
    add(to, command[i], strlen(command[i]) + 1);
  }
  for (size_t words = below(2) == 0 ? below(6) : 1; words > 0; words--) {
    add_value(to);
  }
  while (below(3) == 0) {
    add_flag(to);
  }
}

static void generate_variables(struct part *to) {
  static const char *const names[] = {"ETCDCTL_ENDPOINTS=", "ETCDCTL_ENDPOINTS=", "ETCDCTL_COMMAND_TIMEOUT=",
      "ETCDCTL_CACERT=", "ETCDCTL_INSECURE_SKIP_TLS_VERIFY=", "ETCDCTL_API=", "ETCDCTL_KEY", "ETCDCTL_", "HOME="};
  while (below(4) == 0) {
    add_text(to, ONE_OF(names));
    add_value(to);
  }
}

static void generate_transaction(struct part *to) {
  static const char *const compares[] = {"value(\"a\") = \"1\"\n", "mod(\"a\") > \"0\"\n", "c(\"\") != \"12\"\n"};
  static const char *const operations[] = {"put a 1\n", "put \"a b\" \"c\"\n", "get a\n", "del a b\n"};
  for (int block = 0; block < 3; block++) {
    while (below(2) == 0) {
      add_text(to, block == 0 ? ONE_OF(compares) : ONE_OF(operations));
    }
    add_text(to, "\n");
  }
}

/* ---- responses ---- */

static void add_varint(struct part *to, size_t value) {
  for (; value >= 0x80; value >>= 7) {
    add_byte(to, value | 0x80);
  }
  add_byte(to, value);
}

static void add_protobuf(struct part *to, bool nested) {
  static const size_t types[] = {0, 0, 1, 2, 2, 2, 2, 5};
  static struct part inner;
  while (below(4) != 0) {
    size_t type = ONE_OF(types);
    add_varint(to, (1 + below(6)) << 3 | type);
    if (type == 0) {
      add_varint(to, below(1 << 30) << below(35));
    } else if (type != 2) {
      add_filler(to, type == 1 ? 8 : 4);
    } else if (nested) {
      size_t length = some_length();
      add_varint(to, length);
      add_filler(to, length);
    } else {
      inner.length = 0;
      add_protobuf(&inner, true);
      add_varint(to, inner.length);
      add(to, inner.bytes, inner.length);
    }
  }
}

static void add_frame(struct part *to, size_t type, size_t flags, size_t stream, const void *payload, size_t length) {
  bool padded = type <= 1 && below(8) == 0, prioritized = type == 1 && below(8) == 0;
  size_t padding = padded ? below(4) : 0, whole = padded + 5 * prioritized + length + padding;
  size_t head[] = {whole >> 16, whole >> 8, whole, type, flags | 8 * padded | 32 * prioritized, 0, 0, 0,
      below(40) == 0 ? below(4) : stream};
  for (size_t i = 0; i < sizeof head / sizeof *head; i++) {
    add_byte(to, head[i]);
  }
  if (padded) {
    add_byte(to, padding);
  }
  add_filler(to, 5 * prioritized);
  add(to, payload, length);
  add_filler(to, padding);
}

static void add_other_frames(struct part *to) {
  static const unsigned char payloads[][12] = {{0, 4}, {0, 4, 0xff, 0xff, 0xff, 0xff}, {0, 0, 0, 1}, {0x7f, 0xff}};
  static const size_t lengths[] = {0, 4, 4, 6, 8, 8, 12};
  while (below(6) == 0) {
    add_frame(to, below(11), below(4) == 0 ? below(256) : 0, below(2), ONE_OF(payloads), ONE_OF(lengths));
  }
}

static void add_message(struct part *to) {
  static const char *const known[] = {
      "\x0a\x02\x18\x05\x18\x01", /* a watch is created */
      "\x0a\x02\x18\x06\x5a\x11\x08\x01\x12\x08\x0a\x01k\x18\x06\x2a\x01v\x1a\x03\x0a\x01k", /* an event */
      "\x10\x07\x18\x3c", /* lease 7 */
      "\x10\x01\x1a\x09\x0a\x07\x12\x05\x0a\x03" "a/7", /* the key of that lease is the oldest */
      "\x12\x05token"};
  static struct part message;
  message.length = 0;
  if (below(3) == 0) {
    add_text(&message, ONE_OF(known));
  } else if (below(20) == 0) { /* a token */
    size_t length = some_length();
    add_byte(&message, 0x12);
    add_varint(&message, length);
    add_filler(&message, length);
  } else {
    add_protobuf(&message, false);
  }
  for (int i = 0; i < 5; i++) {
    add_byte(to, message.length >> (32 - 8 * i));
  }
  add(to, message.bytes, message.length);
}

static void generate_response(struct part *to, size_t stream) {
  static const char *const fields[] = {"\x10\x0bgrpc-status\x01" "0", "\x40\x88\x9a\xca\xc8\xb2\x12\x34\xda\x8f\x81\x07",
      "\x10\x0bgrpc-status\x01" "5", "\x88", "\x3f\xe1\x1f", "\x0f\x10\x01x", "\xff\xff\xff\xff\x7f"};
  static struct part message, trailers;
  message.length = 0;
  do {
    add_message(&message);
  } while (below(8) == 0); /* a watch gets several */
  trailers.length = 0;
  while (below(4) == 0) {
    add_text(&trailers, ONE_OF(fields));
  }
  add_text(&trailers, fields[below(2)]);
  add_frame(to, 4, 0, 0, (unsigned char[]){0, 4, 0, (unsigned char)below(2), 0, (unsigned char)below(9)}, 6 * below(2));
  add_other_frames(to);
  add_frame(to, 1, 4, stream, "\x88", 1);
  for (size_t at = 0, length; at < message.length; at += length) {
    length = below(3) == 0 ? below(8) : 16300;
    length = length < message.length - at ? length : message.length - at;
    add_frame(to, 0, 0, stream, message.bytes + at, length);
    add_other_frames(to);
  }
  add_frame(to, 1, 5, stream, trailers.bytes, trailers.length);
}

void generate(struct input *input) {
  for (int i = 0; i < PARTS; i++) {
    input->parts[i].length = 0;
  }
  generate_arguments(&input->parts[ARGUMENTS]);
  generate_variables(&input->parts[VARIABLES]);
  if (below(3) == 0) {
    generate_transaction(&input->parts[STANDARD_INPUT]);
  } else {
    add_filler(&input->parts[STANDARD_INPUT], below(20) == 0 ? PART_BYTES_MAX : some_length());
  }
  generate_response(&input->parts[RESPONSE], 1);
  for (size_t stream = 3; stream <= 5 && below(2) == 0; stream += 2) { /* a login, and up to two requests */
    generate_response(&input->parts[RESPONSE], stream);
  }
  input->conditions = (uint32_t)below(UINT32_MAX);
}

void mutate(struct input *input) {
  static const int parts[] = {ARGUMENTS, ARGUMENTS, VARIABLES, STANDARD_INPUT, RESPONSE, RESPONSE, RESPONSE};
  static const unsigned char edges[] = {0, 1, 0x3f, 0x40, 0x7f, 0x80, 0xff, '=', '-', ':', ',', '9'};
  struct part *part = &input->parts[ONE_OF(parts)];
  if (part->length == 0) {
    add_flag(part);
  }
  size_t at = below(part->length), rest = part->length - at, span = 1 + below(rest < 32 ? rest : 32);
  switch (below(8)) {
    case 0: part->bytes[at] ^= (unsigned char)(1 << below(8)); break;
    case 1: part->bytes[at] = ONE_OF(edges); break;
    case 2: part->bytes[at] = (unsigned char)below(256); break;
    case 3: part->length = at; break;
    case 4: add_flag(&input->parts[ARGUMENTS]); break;
    case 5: input->conditions = (uint32_t)below(UINT32_MAX); break;
    case 6:
      memmove(part->bytes + at, part->bytes + at + span, rest - span);
      part->length -= span;
      break;
    default:
      if (span <= PART_BYTES_MAX - part->length) {
        memmove(part->bytes + at + span, part->bytes + at, rest);
        part->length += span;
      }
  }
}
