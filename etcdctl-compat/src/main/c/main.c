#define _GNU_SOURCE
#include "quick.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* How long a server may take until it has said hello. Java has more patience, and starts again from the beginning. */
enum { HELLO_MS_MAX = 1000 };

/* To the first endpoint that answers. */
static bool reach(void) {
  for (const char *from = line.endpoints; from != NULL;) {
    const char *comma = strchr(from, ',');
    if (channel_open(from, comma == NULL ? strlen(from) : (size_t)(comma - from))) {
      return greet();
    }
    from = comma == NULL ? NULL : comma + 1;
  }
  return false;
}

static int64_t now_ns(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * INT64_C(1000000000) + now.tv_nsec;
}

/* With a time as Go writes it: in the largest unit that leaves a digit before the point, without zeros at the end. */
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

static bool is_free_of_alarms(void) {
  static const unsigned char empty_message[5] = {0}; /* asks for all alarms */
  struct bytes answer;
  return ask("/etcdserverpb.Maintenance/Alarm", (struct bytes){empty_message, sizeof empty_message}, &answer) &&
      has_only_header(answer);
}

int main(int count, char **arguments) {
  if (count < 2) {
    return 0; /* the launcher has asked whether this program starts here at all */
  }
  prepare_handover(arguments + 1);
  for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; stream++) {
    if (fcntl(stream, F_GETFD) < 0) {
      hand_over(); /* or our connection would take its number */
    }
  }
  read_line(count - 2, arguments + 2);
  const char *path;
  struct bytes message = request(&path), answer;
  catch_alarm();
  int64_t begin_ns = now_ns();
  hand_over_after(HELLO_MS_MAX);
  if (!reach()) {
    hand_over();
  }
  hand_over_after(line.command == HEALTH ? HELLO_MS_MAX : line.timeout_ms);
  if (line.command != HEALTH) { /* that read may be made again, and its answer may be longer than the record */
    never_repeat();
  }
  if (!ask(path, message, &answer) || !is_whole(answer)) {
    hand_over();
  }
  int64_t took_ns = now_ns() - begin_ns;
  if (line.command == HEALTH && !is_free_of_alarms()) {
    hand_over();
  }
  hand_over_after(0);
  if (line.command == HEALTH) {
    report_health(took_ns);
  }
  channel_close();
  print(answer);
  return 0;
}
