#include "quick.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* gRPC's prefix: not compressed, and four bytes for the length. */
enum { PREFIX_BYTES = 5 };
/* Tags, lengths and numbers of the largest request. */
enum { OVERHEAD_BYTES = 128 };
/* What a shell reports of a program that the signal for a broken pipe ended. */
enum { NOBODY_READS = 128 + 13 };

/* ---- requests ---- */

static unsigned char *end;

static void put_varint(uint64_t value) {
  for (; value >= 0x80; value >>= 7) {
    *end++ = (unsigned char)(value | 0x80);
  }
  *end++ = (unsigned char)value;
}

static void put_number(int field, int64_t value) {
  if (value != 0) {
    put_varint((uint64_t)field << 3);
    put_varint((uint64_t)value);
  }
}

static void put_bytes(int field, struct bytes value) {
  if (value.length > 0) {
    put_varint((uint64_t)field << 3 | 2);
    put_varint(value.length);
    memcpy(end, value.at, value.length);
    end += value.length;
  }
}

/* A range without an end has a zero there, and one without a beginning has a zero for its key. */
static const struct bytes ZERO = {(const unsigned char *)"", 1};

/* The prefix with its last byte raised by one; bytes that cannot be raised are dropped before. */
static struct bytes after_prefix(struct bytes prefix) {
  while (prefix.length > 0 && prefix.at[prefix.length - 1] == 0xff) {
    prefix.length--;
  }
  if (prefix.length == 0) {
    return ZERO;
  }
  unsigned char *after = allocate(prefix.length);
  memcpy(after, prefix.at, prefix.length);
  after[prefix.length - 1]++;
  return (struct bytes){after, prefix.length};
}

static void put_range(void) {
  bool open = line.prefix || line.from_key;
  if (line.count == 0 || (line.prefix && line.from_key) || (line.count > 1 && open)) {
    hand_over();
  }
  struct bytes key = line.words[0];
  put_bytes(1, open && key.length == 0 ? ZERO : key);
  put_bytes(2, line.prefix ? after_prefix(key) : line.from_key ? ZERO : line.count > 1 ? line.words[1] : (struct bytes){0});
}

static void put_get(void) {
  put_range();
  put_number(3, line.limit);
  put_number(4, line.revision);
  /* Keys are in this order anyway, and without an explicit order the server can stop at the limit. */
  put_number(5, line.target == 0 && line.order == 1 ? 0 : line.order);
  put_number(6, line.target);
  put_number(7, line.serializable);
  put_number(8, line.keys_only);
}

static void put_put(struct bytes value) {
  put_bytes(1, line.words[0]);
  put_bytes(2, value);
  put_number(3, line.lease);
  put_number(4, line.previous);
  put_number(5, line.ignore_value);
  put_number(6, line.ignore_lease);
}

static struct bytes value_to_put(void) {
  if (line.count == 0 || (line.ignore_value && line.count > 1)) {
    hand_over();
  }
  return line.ignore_value ? (struct bytes){0} : line.count > 1 ? line.words[1] : read_value();
}

static void put_grant(void) {
  const char *seconds = (const char *)line.words[0].at;
  if (line.count != 1 || line.words[0].length == 0 || line.words[0].length > 18 ||
      strspn(seconds, "0123456789") != line.words[0].length) {
    hand_over();
  }
  put_number(1, strtoll(seconds, NULL, 10));
}

static void put_health(void) {
  if (line.count != 0 || strchr(line.endpoints, ',') != NULL) {
    hand_over();
  }
  put_bytes(1, (struct bytes){(const unsigned char *)"health", 6});
}

struct bytes request(const char **path) {
  struct bytes value = line.command == PUT ? value_to_put() : (struct bytes){0};
  unsigned char *begin = allocate(OVERHEAD_BYTES + 2 * line.words[0].length + line.words[1].length + value.length);
  end = begin + PREFIX_BYTES;
  switch (line.command) {
    case GET: *path = "/etcdserverpb.KV/Range"; put_get(); break;
    case PUT: *path = "/etcdserverpb.KV/Put"; put_put(value); break;
    case DEL: *path = "/etcdserverpb.KV/DeleteRange"; put_range(); put_number(3, line.previous); break;
    case GRANT: *path = "/etcdserverpb.Lease/LeaseGrant"; put_grant(); break;
    case HEALTH: *path = "/etcdserverpb.KV/Range"; put_health(); break;
    default: hand_over();
  }
  size_t length = (size_t)(end - begin) - PREFIX_BYTES;
  begin[0] = 0;
  for (int i = 0; i < 4; i++) {
    begin[1 + i] = (unsigned char)(length >> (24 - 8 * i));
  }
  return (struct bytes){begin, length + PREFIX_BYTES};
}

/* ---- answers ---- */

struct field {
  uint64_t number;
  uint64_t value; /* of a number */
  struct bytes content; /* of all else */
};

static bool take_varint(struct bytes *from, uint64_t *value) {
  *value = 0;
  for (int shift = 0; shift < 64 && from->length > 0; shift += 7) {
    unsigned char byte = *from->at++;
    from->length--;
    *value |= (uint64_t)(byte & 0x7f) << shift;
    if (byte < 0x80) {
      return true;
    }
  }
  return false;
}

static bool take_field(struct bytes *from, struct field *field) {
  uint64_t tag, length;
  *field = (struct field){0};
  if (!take_varint(from, &tag) || tag >> 3 == 0) {
    return false;
  }
  field->number = tag >> 3;
  switch (tag & 7) {
    case 0: return take_varint(from, &field->value);
    case 1: length = 8; break;
    case 5: length = 4; break;
    case 2: if (!take_varint(from, &length)) { return false; } break;
    default: return false;
  }
  if (length > from->length) {
    return false;
  }
  field->content = (struct bytes){from->at, length};
  from->at += length;
  from->length -= length;
  return true;
}

static void write_out(struct bytes text) {
  if (text.length > 0 && fwrite(text.at, 1, text.length, stdout) != text.length) {
    _exit(NOBODY_READS);
  }
}

static void write_line(struct bytes text) {
  write_out(text);
  write_out((struct bytes){(const unsigned char *)"\n", 1});
}

/* A key with its value. Without values, their lines remain empty. */
static bool pair(struct bytes pair, bool printed) {
  struct bytes key = {0}, value = {0};
  struct field field;
  while (pair.length > 0) {
    if (!take_field(&pair, &field)) {
      return false;
    }
    if (field.number == 1) {
      key = field.content;
    } else if (field.number == 5) {
      value = field.content;
    }
  }
  if (printed && !line.values_only) {
    write_line(key);
  }
  if (printed) {
    write_line(value);
  }
  return true;
}

static struct {
  uint64_t second, third;
} numbers;

/* The pairs are in the second field, and in the third of a deletion, whose second is their number. */
static bool pairs(struct bytes answer, bool printed) {
  uint64_t place = line.command == DEL ? 3 : 2;
  struct field field;
  while (answer.length > 0) {
    if (!take_field(&answer, &field)) {
      return false;
    }
    if (field.number == 2) {
      numbers.second = field.value;
    } else if (field.number == 3) {
      numbers.third = field.value;
    }
    if (line.command != GRANT && field.number == place && !pair(field.content, printed)) {
      return false;
    }
  }
  return true;
}

bool is_whole(struct bytes answer) {
  return pairs(answer, false);
}

bool has_only_header(struct bytes answer) {
  struct field field;
  while (answer.length > 0) {
    if (!take_field(&answer, &field) || field.number != 1) {
      return false;
    }
  }
  return true;
}

void print(struct bytes answer) {
  char text[64] = "";
  if (line.command == PUT) {
    strcpy(text, "OK\n");
  } else if (line.command == DEL) {
    sprintf(text, "%lld\n", (long long)numbers.second);
  } else if (line.command == GRANT) {
    sprintf(text, "lease %016llx granted with TTL(%llds)\n", (long long)numbers.second, (long long)numbers.third);
  }
  write_out((struct bytes){(const unsigned char *)text, strlen(text)});
  if (line.command != HEALTH) {
    pairs(answer, true);
  }
  if (fflush(stdout) != 0) {
    _exit(NOBODY_READS);
  }
}
