/* A minimal gRPC client over HTTP/2, with one call at a time. */
#include "quick.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* RFC 9113 §4.1 and §6. */
enum { DATA, HEADERS, RST_STREAM = 3, SETTINGS, PUSH_PROMISE, PING, GOAWAY, WINDOW_UPDATE, CONTINUATION };
enum { END_STREAM = 1, ACK = 1, END_HEADERS = 4, PADDED = 8, PRIORITY = 32 };
enum { HEAD_BYTES = 9, FRAME_BYTES_MAX = 16384, WINDOW_BYTES_INITIAL = 65535, SETTING_BYTES = 6, PREFIX_BYTES = 5 };
enum { SETTINGS_INITIAL_WINDOW_SIZE = 4 };
/* Small enough for all headers to fit into one frame. */
enum { TOKEN_BYTES_MAX = 8192 };
/* The values that Java uses with the defaults of --keepalive-time and --keepalive-timeout. */
enum { PING_PAUSE_MS = 10000, PING_TIMEOUT_MS = 6000 };
/* The receive windows are replenished after this many bytes. */
enum { RENEWAL_BYTES = 1 << 20 };

/* ---- sending ---- */

/* Buffers frames, so that a short request is sent as one packet. */
static unsigned char outgoing[2 * FRAME_BYTES_MAX];
static size_t waiting;
static int64_t stream_window, connection_window, initial_window;

static int call_stream; /* 1 for the first call, 3 for the second */
static char token[TOKEN_BYTES_MAX + 1];
/* Receives a stream's messages, and returns whether to continue. NULL for a unary call. */
static bool (*listener)(struct bytes message);

/* Ignores a failed write, which shows when the response is read. */
static void flush(void) {
  channel_write(outgoing, waiting);
  waiting = 0;
}

static void add(const void *from, size_t length) {
  memcpy(outgoing + waiting, from, length);
  waiting += length;
}

static void add_frame(int type, int flags, int stream, const void *payload, size_t length) {
  if (waiting + HEAD_BYTES + length > sizeof outgoing) {
    flush();
  }
  unsigned char head[HEAD_BYTES] = {(unsigned char)(length >> 16), (unsigned char)(length >> 8), (unsigned char)length,
      (unsigned char)type, (unsigned char)flags, (unsigned char)(stream >> 24), (unsigned char)(stream >> 16),
      (unsigned char)(stream >> 8), (unsigned char)stream};
  add(head, sizeof head);
  add(payload, length);
}

/* Writes an HPACK literal without indexing. Only a token needs more than one byte for its length. */
static size_t add_field(unsigned char *block, const char *name, const char *value) {
  size_t at = (size_t)sprintf((char *)block, "%c%c%s", 0, (int)strlen(name), name), length = strlen(value);
  if (length >= 0x7f) {
    block[at++] = 0x7f;
    for (length -= 0x7f; length >= 0x80; length >>= 7) {
      block[at++] = (unsigned char)(length | 0x80);
    }
  }
  return at + (size_t)sprintf((char *)block + at, "%c%s", (int)length, value);
}

static void add_headers(const char *method) {
  unsigned char block[1024 + TOKEN_BYTES_MAX];
  char path[64], timeout[24];
  snprintf(path, sizeof path, "/etcdserverpb.%s", method);
  snprintf(timeout, sizeof timeout, "%lldm", (long long)line.timeout_ms);
  bool needs_leader = listener != NULL || strcmp(method, "Lease/LeaseKeepAlive") == 0;
  const char *const fields[][2] = {
      {":method", "POST"}, {":scheme", channel_scheme()}, {":path", path}, {":authority", channel_authority()},
      {"content-type", "application/grpc"}, {"user-agent", "keelson-etcdctl"}, {"te", "trailers"},
      {"grpc-timeout", listener == NULL ? timeout : ""}, {"hasleader", needs_leader ? "true" : ""}, {"token", token},
  };
  size_t length = 0;
  for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
    length += *fields[i][1] == 0 ? 0 : add_field(block + length, fields[i][0], fields[i][1]);
  }
  add_frame(HEADERS, END_HEADERS, call_stream, block, length);
}

/* ---- receiving ---- */

static struct {
  unsigned char head[HEAD_BYTES];
  unsigned char payload[FRAME_BYTES_MAX];
  size_t length;
  int type, flags, stream;
} frame;

static unsigned char prefix[PREFIX_BYTES];
static size_t prefix_length;
static unsigned char *message;
static size_t message_length, message_whole;

/* The state of the call. FAILED means that Java must interpret the record. */
static enum { OPEN, ENDED, FAILED } state;

static bool read_frame(void) {
  if (!channel_read(frame.head, HEAD_BYTES)) {
    return false;
  }
  const unsigned char *head = frame.head;
  frame.length = (size_t)head[0] << 16 | (size_t)head[1] << 8 | head[2];
  frame.type = head[3];
  frame.flags = head[4];
  frame.stream = (head[5] & 0x7f) << 24 | head[6] << 16 | head[7] << 8 | head[8];
  record(head, HEAD_BYTES);
  if (frame.length > FRAME_BYTES_MAX || !channel_read(frame.payload, frame.length)) {
    return false;
  }
  record(frame.payload, frame.length);
  return true;
}

static uint32_t number_at(size_t place) {
  const unsigned char *at = frame.payload + place;
  return (uint32_t)at[0] << 24 | (uint32_t)at[1] << 16 | (uint32_t)at[2] << 8 | at[3];
}

static void take_settings(void) {
  if (frame.length % SETTING_BYTES != 0) {
    state = FAILED;
    return;
  }
  if ((frame.flags & ACK) != 0) {
    return;
  }
  for (size_t at = 0; at + SETTING_BYTES <= frame.length; at += SETTING_BYTES) {
    if ((frame.payload[at] << 8 | frame.payload[at + 1]) == SETTINGS_INITIAL_WINDOW_SIZE) {
      stream_window += (int64_t)number_at(at + 2) - initial_window;
      initial_window = number_at(at + 2);
    }
  }
  add_frame(SETTINGS, ACK, 0, "", 0);
}

/* Returns the frame's payload without padding and priority. */
static bool take_content(struct bytes *content) {
  size_t from = (frame.flags & PADDED) != 0;
  size_t padding = from > 0 && frame.length > 0 ? frame.payload[0] : 0;
  from += frame.type == HEADERS && (frame.flags & PRIORITY) != 0 ? 5 : 0;
  if (from + padding > frame.length) {
    return false;
  }
  *content = (struct bytes){frame.payload + from, frame.length - from - padding};
  return true;
}

/* Consumes the part of a piece that belongs to the current message. */
static bool take_message(struct bytes *piece) {
  while (piece->length > 0 && prefix_length < PREFIX_BYTES) {
    prefix[prefix_length++] = *piece->at++;
    piece->length--;
    if (prefix_length == PREFIX_BYTES) {
      message_whole = (size_t)prefix[1] << 24 | (size_t)prefix[2] << 16 | (size_t)prefix[3] << 8 | prefix[4];
      message = message_whole <= INT32_MAX ? allocate(message_whole + 1) : NULL;
    }
  }
  if (prefix[0] != 0 || message_whole > INT32_MAX) {
    return false;
  }
  size_t length = piece->length < message_whole - message_length ? piece->length : message_whole - message_length;
  if (length > 0) {
    memcpy(message + message_length, piece->at, length);
    message_length += length;
    *piece = (struct bytes){piece->at + length, piece->length - length};
  }
  return true;
}

static bool has_message(void) {
  return prefix_length == PREFIX_BYTES && message_length == message_whole;
}

static bool take_data(struct bytes piece) {
  while (piece.length > 0) {
    if (has_message() || !take_message(&piece)) { /* only a stream may have a second message */
      return false;
    }
    if (listener != NULL && has_message()) {
      if (!listener((struct bytes){message, message_whole})) {
        return false;
      }
      free(message);
      prefix_length = message_length = message_whole = 0;
    }
  }
  return true;
}

/* A stream may carry more than the largest window. */
static void renew_windows(void) {
  static const unsigned char increment[] = {0, RENEWAL_BYTES >> 16, 0, 0};
  static size_t taken;
  taken += frame.length;
  if (taken >= RENEWAL_BYTES) {
    taken -= RENEWAL_BYTES;
    add_frame(WINDOW_UPDATE, 0, 0, increment, sizeof increment);
    add_frame(WINDOW_UPDATE, 0, call_stream, increment, sizeof increment);
  }
}

/* Reads an HPACK integer, and fails if it is larger than any valid header needs. */
static bool take_integer(struct bytes *block, int bits, size_t *value) {
  size_t mask = (1U << bits) - 1;
  if (block->length == 0) {
    return false;
  }
  *value = *block->at++ & mask;
  block->length--;
  for (int shift = 0; *value >= mask; shift += 7) {
    if (block->length == 0 || shift > 14) {
      return false;
    }
    unsigned char byte = *block->at++;
    block->length--;
    *value += (size_t)(byte & 0x7f) << shift;
    if (byte < 0x80) {
      return true;
    }
  }
  return true;
}

/* Reads an HPACK string, and sets *same if it equals the plain or the Huffman-coded text. */
static bool take_text(struct bytes *block, const char *plain, const char *packed, bool *same) {
  bool is_packed = block->length > 0 && *block->at >= 0x80;
  const char *expected = is_packed ? packed : plain;
  size_t length;
  if (!take_integer(block, 7, &length) || length > block->length) {
    return false;
  }
  *same = length == strlen(expected) && memcmp(block->at, expected, length) == 0;
  block->at += length;
  block->length -= length;
  return true;
}

/* Whether the trailers have grpc-status 0. Java interprets any other status. */
static bool says_ok(struct bytes block) {
  bool ok = false;
  while (block.length > 0) {
    unsigned char first = *block.at;
    bool literal = first < 0x80 && (first & 0xe0) != 0x20, is_status = false, is_zero;
    size_t place;
    if (!take_integer(&block, first >= 0x80 ? 7 : first >= 0x40 ? 6 : first >= 0x20 ? 5 : 4, &place)) {
      return false;
    }
    if (literal && place == 0 && !take_text(&block, "grpc-status", "\x9a\xca\xc8\xb2\x12\x34\xda\x8f", &is_status)) {
      return false;
    }
    if (literal && !take_text(&block, "0", "\x07", &is_zero)) {
      return false;
    }
    if (is_status) {
      ok = is_zero;
    }
  }
  return ok;
}

/* A header block of several frames counts as a failure, because successful responses have short headers. */
static void take_headers(void) {
  struct bytes block;
  if (frame.stream != call_stream || !take_content(&block) || (frame.flags & END_HEADERS) == 0) {
    state = FAILED;
  } else if ((frame.flags & END_STREAM) != 0) {
    state = has_message() && says_ok(block) ? ENDED : FAILED;
  }
}

static void take_ping(void) {
  if (frame.length != 8) {
    state = FAILED;
  } else if ((frame.flags & ACK) == 0) {
    add_frame(PING, ACK, 0, frame.payload, frame.length);
  }
}

static void take_window(void) {
  if (frame.length != 4) {
    state = FAILED;
  } else if (frame.stream == 0) {
    connection_window += number_at(0) & INT32_MAX;
  } else if (frame.stream == call_stream) {
    stream_window += number_at(0) & INT32_MAX;
  }
}

/* Waits for a frame, and pings a silent server. The timer is stopped while the listener prints. */
static bool await_frame(void) {
  bool silent = !channel_is_readable_within(PING_PAUSE_MS);
  set_timer(PING_TIMEOUT_MS);
  if (silent) {
    add_frame(PING, 0, 0, (unsigned char[8]){0}, 8);
    flush();
  }
  bool whole = read_frame();
  set_timer(0);
  return whole;
}

static void receive(void) {
  flush();
  struct bytes content;
  if (!(listener == NULL ? read_frame() : await_frame())) {
    state = FAILED;
    return;
  }
  switch (frame.type) {
    case DATA:
      state = frame.stream == call_stream && (frame.flags & END_STREAM) == 0 && take_content(&content) &&
          take_data(content) ? state : FAILED;
      if (listener != NULL) {
        renew_windows();
      }
      break;
    case HEADERS: take_headers(); break;
    case SETTINGS: take_settings(); break;
    case PING: take_ping(); break;
    case WINDOW_UPDATE: take_window(); break;
    case GOAWAY: state = frame.length < 8 || (int)(number_at(0) & INT32_MAX) < call_stream ? FAILED : state; break;
    case RST_STREAM: state = frame.stream % 2 == 1 && frame.stream < call_stream ? state : FAILED; break;
    case PUSH_PROMISE:
    case CONTINUATION: state = FAILED; break;
    default: break; /* RFC 9113 §4.1: frames of unknown types are ignored */
  }
}

/* ---- the call ---- */

/*
 * Exchanges HTTP/2 prefaces. It waits for the server's preface before any request, because only that shows that the
 * server speaks HTTP/2 and accepts our certificate. The settings allow the largest window, and disable HPACK's dynamic
 * table.
 */
bool greet(void) {
  static const unsigned char settings[] = {0, 1, 0, 0, 0, 0, 0, 2, 0, 0, 0, 0, 0, 4, 0x7f, 0xff, 0xff, 0xff};
  static const unsigned char window[] = {0x7f, 0xff, 0, 0}; /* 2^31-1 less the initial window */
  stream_window = connection_window = initial_window = WINDOW_BYTES_INITIAL;
  call_stream = -1;
  waiting = 0;
  memset(token, 0, sizeof token);
  state = OPEN;
  add("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", 24);
  add_frame(SETTINGS, 0, 0, settings, sizeof settings);
  add_frame(WINDOW_UPDATE, 0, 0, window, sizeof window);
  flush();
  if (!read_frame() || frame.type != SETTINGS || (frame.flags & ACK) != 0) {
    return false;
  }
  take_settings();
  return state == OPEN;
}

static int64_t least(int64_t one, int64_t other) {
  return one < other ? one : other;
}

bool use_token(struct bytes given) {
  if (given.length == 0 || given.length > TOKEN_BYTES_MAX) {
    return false;
  }
  for (size_t i = 0; i < given.length; i++) {
    if (given.at[i] <= ' ' || given.at[i] > '~') {
      return false;
    }
    token[i] = (char)given.at[i];
  }
  return true;
}

static void call(const char *method, struct bytes request) {
  call_stream += 2;
  stream_window = initial_window;
  prefix_length = message_length = message_whole = 0;
  state = OPEN;
  add_headers(method);
  while (request.length > 0 && state == OPEN) {
    int64_t length = least(least(stream_window, connection_window), least((int64_t)request.length, FRAME_BYTES_MAX));
    if (length <= 0) {
      receive();
      continue;
    }
    bool last = listener == NULL && (size_t)length == request.length;
    add_frame(DATA, last ? END_STREAM : 0, call_stream, request.at, (size_t)length);
    request.at += length;
    request.length -= (size_t)length;
    stream_window -= length;
    connection_window -= length;
  }
  while (state == OPEN) {
    receive();
  }
}

/* Makes a unary call. Returns true only if it has certainly succeeded. */
bool ask(const char *method, struct bytes request, struct bytes *answer) {
  call(method, request);
  *answer = (struct bytes){message, message_whole};
  return state == ENDED;
}

/* Returns when the stream ends or the listener returns false. */
void follow(const char *method, struct bytes request, bool (*given)(struct bytes message)) {
  listener = given;
  call(method, request);
}
