/*
 * Runs the program on one input and checks what it does. build.sh redirects its calls of NAME to mock_NAME, so it opens no
 * socket and no file, looks up no name and starts no process.
 */
#define _GNU_SOURCE
#include "../../main/c/quick.h"
#include "fuzz.h"

#include <errno.h>
#include <netdb.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define REQUIRE(condition, rule) ((condition) ? (void)0 : (fputs("violated: " rule "\n", stderr), abort()))

/* Larger allocations fail, as on a small machine. */
enum { ALLOCATION_BYTES_MAX = 1 << 20 };
enum { HEAD_BYTES = 9, PREFACE_BYTES = 24, FRAME_BYTES_MAX = 16384 };
enum { HEADERS = 1, SETTINGS = 4, PING = 6, END_STREAM = 1 };

int mock_main(int count, char **arguments);

static const struct input *input;
static jmp_buf ended;
static void *allocations[2 * PART_BYTES_MAX];
static unsigned char sent[8 * PART_BYTES_MAX], printed[2 * PART_BYTES_MAX];
static struct progress {
  size_t allocations, received, read, sent, printed, clock_reads;
  enum outcome outcome;
} now;

/* Each of the numbered failures happens to one input in 64. */
static bool fails(uint32_t failure) {
  return input->conditions % 64 == failure;
}

void *mock_malloc(size_t length) {
  return length > ALLOCATION_BYTES_MAX ? NULL : (allocations[now.allocations++] = malloc(length));
}

void mock_free(void *memory) {
  for (size_t i = now.allocations; i-- > 0;) {
    if (allocations[i] == memory) {
      allocations[i] = allocations[--now.allocations];
      break;
    }
  }
  free(memory);
}

/* Each text is an allocation of its own, so that AddressSanitizer sees a read past its end. */
static char **texts(const struct part *part, int before, int *count) {
  *count = before;
  for (size_t i = 0; i < part->length; i++) {
    *count += part->bytes[i] == 0;
  }
  char **all = mock_malloc(((size_t)*count + 1) * sizeof *all);
  const char *text = (const char *)part->bytes;
  for (int i = before; i < *count; i++, text += strlen(text) + 1) {
    all[i] = strcpy(mock_malloc(strlen(text) + 1), text);
  }
  all[*count] = NULL;
  return all;
}

static size_t frame_length(const unsigned char *head) {
  return (size_t)head[0] << 16 | (size_t)head[1] << 8 | head[2];
}

/* The requests that were sent, in the form of the notes for Java. */
static char calls[256];
/* The length of "calls" up to the last request that must not be repeated. */
static size_t calls_to_note;

/* Checks the frames that the program has sent. Returns whether they include a request. */
static bool check_sent(void) {
  static const char package[] = "/etcdserverpb.";
  size_t at = PREFACE_BYTES, requests = 0, length = 0;
  calls[0] = 0;
  calls_to_note = 0;
  for (; at < now.sent; at += HEAD_BYTES + frame_length(sent + at)) {
    REQUIRE(frame_length(sent + at) <= FRAME_BYTES_MAX, "no frame is too long");
    REQUIRE(sent[at + 3] != PING || frame_length(sent + at) == 8, "a PING has 8 bytes");
    if (sent[at + 3] == HEADERS) {
      const char *path = memmem(sent + at, HEAD_BYTES + frame_length(sent + at), package, strlen(package));
      REQUIRE(path != NULL, "a request has a path");
      bool login = strcmp(path + strlen(package), "Auth/Authenticate") == 0;
      REQUIRE(!login || length == 0, "the login comes first");
      requests += !login;
      REQUIRE(requests <= ((line.command & (LOCK | ELECT)) != 0 ? 3U : line.command == HEALTH ? 2U : 1U),
          "only endpoint health, lock and elect send further requests");
      length += (size_t)sprintf(calls + length, " call=%s", path + strlen(package));
      calls_to_note = (line.command & (HEALTH | LOCK | ELECT | WATCH | RENEW)) == 0 ? length : calls_to_note;
    }
  }
  REQUIRE(now.sent == 0 || at == now.sent, "frames are sent whole");
  return requests > 0;
}

/* The program may report success only for a response that has the form of one. */
static void check_received(void) {
  const unsigned char *head = input->parts[RESPONSE].bytes, *end = head + now.received, *last = head;
  unsigned char stream[3] = {0, 0, 1};
  for (; head < end; last = head, head += HEAD_BYTES + frame_length(head)) {
    REQUIRE(head[3] != SETTINGS || frame_length(head) % 6 == 0, "malformed SETTINGS are refused");
    REQUIRE(head[3] > HEADERS || ((head[5] & 0x7f) == 0 && memcmp(head + 6, stream, 3) == 0),
        "the response is on the stream of the request");
    stream[2] += head[3] == HEADERS && (head[4] & END_STREAM) != 0 ? 2 : 0;
  }
  REQUIRE(last[3] == HEADERS && (last[4] & END_STREAM) != 0, "the response ends with trailers");
}

static _Noreturn void end(enum outcome outcome) {
  now.outcome = outcome;
  longjmp(ended, 1);
}

int mock_execve(const char *path, char **arguments, char **variables) {
  (void)path, (void)arguments;
  size_t count = 0;
  while (variables[count] != NULL) {
    count++;
  }
  static const char name[] = "KEELSON_ETCDCTL_HANDOVER=";
  const char *notes = variables[count - 1];
  REQUIRE(strncmp(notes, name, sizeof name - 1) == 0, "the launcher does not start the program again");
  char noted[sizeof calls] = "";
  for (const char *call = notes; (call = strstr(call, " call=")) != NULL; call++) {
    strncat(noted, call, 1 + strcspn(call + 1, " "));
  }
  check_sent();
  REQUIRE(strlen(noted) >= calls_to_note, "Java is told that the request was sent");
  REQUIRE(strncmp(noted, calls, strlen(noted)) == 0, "Java is told only of requests that were sent, in their order");
  REQUIRE(strstr(notes, " held") == NULL, "Java does not take over a lock that is held");
  REQUIRE(strstr(notes, " late") == NULL, "only the timer makes a response late");
  bool continues = strstr(notes, " status=") != NULL || strstr(notes, " revision=") != NULL;
  REQUIRE(now.printed == 0 || continues, "nothing is printed that Java prints again");
  REQUIRE(strstr(calls, "KV/Txn") == NULL || line.command == TXN || strstr(notes, " signals") != NULL,
      "signals are held before there is a key to release");
  end(*noted != 0 ? HANDED_OVER_AFTER_REQUEST : HANDED_OVER);
}

void mock__exit(int code) {
  REQUIRE(code != 0, "only failures exit early");
  end(EXITED);
}

int mock_getaddrinfo(const char *host, const char *port, const struct addrinfo *hints, struct addrinfo **found) {
  static struct addrinfo address;
  REQUIRE(strlen(host) > 0 && hints != NULL, "a host is named");
  REQUIRE(strtoull(port, NULL, 10) <= 65535, "the port is in range, because glibc would truncate it");
  *found = &address;
  return fails(0) ? EAI_NONAME : 0;
}

int mock_connect(void) {
  return fails(1) ? -1 : 0;
}

int mock_poll(void) {
  return !fails(6);
}

/* The holder of a lock gets its signal before the first renewal. */
int mock_sigtimedwait(void) {
  return SIGTERM;
}

int mock_posix_spawnp(void) {
  return ENOENT;
}

static ssize_t take(const struct part *from, size_t *taken, void *to, size_t length) {
  size_t most = input->conditions / 64 % 8 == 0 ? 7 : length, rest = from->length - *taken;
  length = length < most ? length : most;
  length = length < rest ? length : rest;
  memcpy(to, from->bytes + *taken, length);
  *taken += length;
  return (ssize_t)length;
}

ssize_t mock_recv(int socket, void *to, size_t length) {
  (void)socket;
  return take(&input->parts[RESPONSE], &now.received, to, length);
}

ssize_t mock_send(int socket, const void *from, size_t length) {
  (void)socket;
  REQUIRE(length <= sizeof sent - now.sent, "what is sent is in proportion to the input");
  memcpy(sent + now.sent, from, length);
  now.sent += length;
  return fails(2) ? -1 : (ssize_t)length;
}

ssize_t mock_read(int file, void *to, size_t length) {
  (void)file;
  return fails(3) ? -1 : take(&input->parts[STANDARD_INPUT], &now.read, to, length);
}

ssize_t mock_write(int file, const void *from, size_t length) {
  (void)file, (void)from;
  return fails(4) ? -1 : (ssize_t)length;
}

void *mock_mmap(void *at, size_t length) {
  (void)at;
  return memcpy(mock_malloc(length), input->parts[STANDARD_INPUT].bytes, length);
}

size_t mock_fwrite(const void *from, size_t size, size_t count) {
  REQUIRE(size * count <= sizeof printed - now.printed, "what is printed is in proportion to the response");
  memcpy(printed + now.printed, from, size * count);
  now.printed += size * count;
  return fails(5) ? 0 : count;
}

int mock_fprintf(FILE *file, const char *format, ...) {
  (void)file;
  va_list values;
  va_start(values, format);
  int length = vsnprintf((char *)printed, sizeof printed, format, values);
  va_end(values);
  return length;
}

int mock_clock_gettime(clockid_t clock, struct timespec *time) {
  (void)clock;
  long nanos = now.clock_reads++ == 0 ? 0 : (long)(input->conditions >> input->conditions / 512 % 33 % 32);
  *time = (struct timespec){nanos / 1000000000, nanos % 1000000000};
  return 0;
}

/* Replaces calls that need no effect. For dlopen, zero means that OpenSSL is missing, so TLS is not fuzzed. */
long mock_zero(void) {
  return 0;
}

/* ---- a run ---- */

extern uint64_t __start_program_data[], __stop_program_data[], __start_program_bss[], __stop_program_bss[];

/* Gives the program's variables their initial values. The copy includes AddressSanitizer's guard zones. */
__attribute__((no_sanitize("address", "undefined"))) static void reset_variables(void) {
  static uint64_t initial[1 << 16];
  static bool saved;
  volatile uint64_t *data = __start_program_data;
  REQUIRE((size_t)(__stop_program_data - data) <= sizeof initial / sizeof *initial, "the variables can be saved");
  for (size_t i = 0; data + i < __stop_program_data; i++) {
    data[i] = initial[i] = saved ? initial[i] : data[i];
  }
  saved = true;
  for (volatile uint64_t *word = __start_program_bss; word < __stop_program_bss; word++) {
    *word = 0;
  }
}

enum outcome run(const struct input *given) {
  static char name[] = "etcdctl";
  static char **own_environment, **arguments;
  static int count, variables;
  input = given;
  now = (struct progress){0};
  reset_variables();
  arguments = texts(&input->parts[ARGUMENTS], 2, &count);
  arguments[0] = arguments[1] = name;
  own_environment = environ;
  environ = texts(&input->parts[VARIABLES], 0, &variables);
  if (setjmp(ended) == 0) {
    REQUIRE(mock_main(count, arguments) == 0, "main returns only after success");
    REQUIRE(check_sent(), "success needs a request");
    check_received();
    now.outcome = ANSWERED;
  }
  environ = own_environment;
  while (now.allocations > 0) {
    free(allocations[--now.allocations]);
  }
  return now.outcome;
}
