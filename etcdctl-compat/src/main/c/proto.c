/* A minimal protobuf encoder and decoder. */
#include "quick.h"

#include <stdlib.h>
#include <string.h>

/* gRPC's message prefix: a compression flag and four bytes for the length. */
enum { PREFIX_BYTES = 5 };
enum { VARINT_BYTES_MAX = 10 };

/* ---- writing ---- */

static unsigned char *buffer;
static size_t used, capacity;

static void append(const void *from, size_t length) {
  if (length > capacity - used) {
    capacity = 2 * used + length + 128;
    unsigned char *larger = allocate(capacity);
    if (used > 0) {
      memcpy(larger, buffer, used);
    }
    free(buffer);
    buffer = larger;
  }
  if (length > 0) {
    memcpy(buffer + used, from, length);
    used += length;
  }
}

static size_t encode_varint(unsigned char *to, uint64_t value) {
  size_t length = 0;
  for (; value >= 0x80; value >>= 7) {
    to[length++] = (unsigned char)(value | 0x80);
  }
  to[length] = (unsigned char)value;
  return length + 1;
}

static void put_varint(uint64_t value) {
  unsigned char varint[VARINT_BYTES_MAX];
  append(varint, encode_varint(varint, value));
}

/* Earlier requests stay valid. */
void begin_request(void) {
  buffer = NULL;
  used = capacity = 0;
  append((unsigned char[PREFIX_BYTES]){0}, PREFIX_BYTES);
}

void put_any_number(int field, int64_t value) {
  put_varint((uint64_t)field << 3);
  put_varint((uint64_t)value);
}

void put_number(int field, int64_t value) {
  if (value != 0) {
    put_any_number(field, value);
  }
}

void put_any_bytes(int field, struct bytes value) {
  put_varint((uint64_t)field << 3 | 2);
  put_varint(value.length);
  append(value.at, value.length);
}

void put_bytes(int field, struct bytes value) {
  if (value.length > 0) {
    put_any_bytes(field, value);
  }
}

size_t open_field(int field) {
  put_varint((uint64_t)field << 3 | 2);
  return used;
}

/* Inserts the length before the content. */
void close_field(size_t opened) {
  unsigned char varint[VARINT_BYTES_MAX];
  size_t content = used - opened, length = encode_varint(varint, content);
  append(varint, length);
  memmove(buffer + opened + length, buffer + opened, content);
  memcpy(buffer + opened, varint, length);
}

struct bytes end_request(void) {
  if (used > INT32_MAX) {
    hand_over();
  }
  for (int i = 0; i < 4; i++) {
    buffer[1 + i] = (unsigned char)((used - PREFIX_BYTES) >> (24 - 8 * i));
  }
  return (struct bytes){buffer, used};
}

/* ---- reading ---- */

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

bool take_field(struct bytes *from, struct field *field) {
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

struct field find_field(struct bytes message, uint64_t number) {
  struct field found = {0}, field;
  while (message.length > 0) {
    if (!take_field(&message, &field)) {
      return (struct field){0};
    }
    found = field.number == number ? field : found;
  }
  return found;
}
