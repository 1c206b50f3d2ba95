/* Connects, logs in, and runs the command as far as this program can. quick.h has an overview. */
#define _GNU_SOURCE
#include "quick.h"

#include <fcntl.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

/* The timeout for requests that Java can repeat with its own, longer timeout. */
enum { REPEATABLE_TIMEOUT_MS = 1000 };
/* Enough to record any error response to a command whose success this program prints. */
enum { RECORD_BYTES_MAX = 48 << 10 };

/* Connects to the first reachable endpoint. "endpoint status" never skips an endpoint. */
static bool reach(void) {
  for (line.endpoint = line.endpoints; line.endpoint != NULL && channel_select(line.endpoint);) {
    if (channel_connect()) {
      return channel_handshake() && greet();
    }
    channel_close();
    line.endpoint = line.command == STATUS ? NULL : next_endpoint(line.endpoint);
  }
  return false;
}

/* Returns only on success. Otherwise it hands over, and Java repeats the request. */
struct bytes ask_repeatable(const char *method, struct bytes request) {
  struct bytes answer;
  set_timer(REPEATABLE_TIMEOUT_MS);
  if (!ask(method, request, &answer)) {
    hand_over();
  }
  set_timer(0);
  return answer;
}

/* Returns only on success. Otherwise it hands over, and Java reports the failure without repeating the request. */
static struct bytes ask_once(const char *method, struct bytes request) {
  struct bytes answer;
  note_call(method);
  note_for_now(" late");
  set_timer(line.timeout_ms);
  bool succeeded = ask(method, request, &answer);
  note_for_now("");
  if (!succeeded) {
    hand_over();
  }
  return answer;
}

int64_t now_ns(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * INT64_C(1000000000) + now.tv_nsec;
}

/* Formats the duration as Go does: in the largest unit that leaves a digit before the point, without trailing zeros. */
static void report_health(int64_t took_ns) {
  bool seconds = took_ns >= 1000000000, millis = took_ns >= 1000000;
  char took[32];
  int length = snprintf(took, sizeof took, "%.*f", seconds ? 9 : millis ? 6 : 3,
      (double)took_ns / (seconds ? 1e9 : millis ? 1e6 : 1e3));
  while (took[length - 1] == '0') {
    length--;
  }
  length -= took[length - 1] == '.';
  fprintf(stderr, "%s is healthy: successfully committed proposal: took = %.*s%s\n", line.endpoints, length, took,
      seconds ? "s" : millis ? "ms" : "µs");
}

static void check_health(struct bytes request, int64_t begin_ns) {
  static const unsigned char all_alarms[5] = {0}; /* an empty message */
  if (!is_whole(ask_repeatable(line.method, request))) {
    hand_over();
  }
  int64_t took_ns = now_ns() - begin_ns;
  if (!has_only_header(ask_repeatable("Maintenance/Alarm", (struct bytes){all_alarms, sizeof all_alarms}))) {
    hand_over();
  }
  report_health(took_ns);
}

static void run_unary(struct bytes request) {
  bool printed_here = is_plain_output() && (line.command & (GET | PUT | DEL | GRANT | NAME_LIST)) != 0;
  record_up_to(printed_here ? RECORD_BYTES_MAX : SIZE_MAX);
  note(" unary");
  struct bytes answer = ask_once(line.method, request);
  if (!printed_here || !is_whole(answer)) {
    hand_over();
  }
  channel_close();
  print(answer);
}

int main(int count, char **arguments) {
  if (count < 2) {
    return 0; /* the launcher checks whether this program runs on this machine */
  }
  prepare_handover(arguments + 1);
  for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; stream++) {
    if (fcntl(stream, F_GETFD) < 0) {
      hand_over(); /* otherwise our socket would get this descriptor */
    }
  }
  read_line(count - 2, arguments + 2);
  struct bytes login = login_request(), message = request();
  record_up_to(SIZE_MAX);
  catch_alarm();
  int64_t begin_ns = now_ns();
  set_timer(line.dial_ms < REPEATABLE_TIMEOUT_MS ? line.dial_ms : REPEATABLE_TIMEOUT_MS);
  if (!reach()) {
    hand_over();
  }
  if (login.length > 0 && !use_token(find_field(ask_once("Auth/Authenticate", login), 2).content)) {
    hand_over();
  }
  switch (line.command) {
    case HEALTH: check_health(message, begin_ns); channel_close(); break;
    case WATCH: watch(message); hand_over();
    case LOCK:
    case ELECT: become_candidate(ask_repeatable(line.method, message)); break;
    case RENEW: ask_repeatable(line.method, message); hand_over(); /* so that the lease lasts until Java renews it */
    default: run_unary(message);
  }
  return 0;
}
