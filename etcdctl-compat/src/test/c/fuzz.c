/* Usage: fuzz SEED INPUTS [SECONDS]. Inputs that reach new code are kept and mutated. The same seed repeats a run. */
#define _GNU_SOURCE
#include "fuzz.h"

#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <time.h>

enum { EDGES = 1 << 16, KEPT_MAX = 1024 };
/* Processor time, so that a busy machine does not look like an endless loop. */
enum { INPUT_SECONDS_MAX = 10 };

static struct input current, *kept[KEPT_MAX];
static size_t kept_count, edges;
static unsigned long long tried;

/* The compiler calls this in every basic block of the program. */
__attribute__((no_sanitize("address", "undefined"))) void __sanitizer_cov_trace_pc(void) {
  static bool seen[EDGES];
  static uintptr_t previous;
  uintptr_t block = (uintptr_t)__builtin_return_address(0), edge = (block ^ previous * 31) % EDGES;
  previous = block;
  edges += !seen[edge];
  seen[edge] = true;
}

const char *__asan_default_options(void) {
  return "abort_on_error=1:detect_leaks=0:quarantine_size_mb=16";
}

const char *__ubsan_default_options(void) {
  return "abort_on_error=1:print_stacktrace=1";
}

static void report_input(int signal) {
  static const char *const names[] = {"arguments", "variables", "standard input", "response"};
  fprintf(stderr, "input %llu %s, with conditions %u", tried, signal == SIGABRT ? "failed" : "does not end",
      current.conditions);
  for (int i = 0; i < PARTS; i++) {
    fprintf(stderr, "\n%s (%zu bytes): ", names[i], current.parts[i].length);
    for (size_t at = 0; at < current.parts[i].length && at < 400; at++) {
      unsigned char byte = current.parts[i].bytes[at];
      fprintf(stderr, byte > ' ' && byte < 0x7f ? "%c" : "\\x%02x", byte);
    }
  }
  fputc('\n', stderr);
  _Exit(1);
}

static void copy(struct input *to, const struct input *from) {
  for (int i = 0; i < PARTS; i++) {
    to->parts[i].length = from->parts[i].length;
    memcpy(to->parts[i].bytes, from->parts[i].bytes, from->parts[i].length);
  }
  to->conditions = from->conditions;
}

static void next_input(void) {
  bool fresh = kept_count == 0 || below(2) == 0;
  if (fresh) {
    generate(&current);
  } else {
    copy(&current, kept[below(kept_count)]);
  }
  for (size_t changes = below(3) + !fresh; changes > 0; changes--) {
    mutate(&current);
  }
}

int main(int count, char **arguments) {
  if (count < 3) {
    fputs("usage: fuzz SEED INPUTS [SECONDS]\n", stderr);
    return 2;
  }
  seed_random(strtoull(arguments[1], NULL, 10));
  unsigned long long inputs = strtoull(arguments[2], NULL, 10), outcomes[OUTCOMES] = {0};
  time_t begin = time(NULL), seconds = count > 3 ? atol(arguments[3]) : 0;
  signal(SIGABRT, report_input);
  signal(SIGVTALRM, report_input);
  for (; tried < inputs || time(NULL) - begin < seconds; tried++) {
    setitimer(ITIMER_VIRTUAL, &(struct itimerval){.it_value.tv_sec = INPUT_SECONDS_MAX}, NULL);
    next_input();
    size_t edges_before = edges;
    outcomes[run(&current)]++;
    if (edges > edges_before && kept_count < KEPT_MAX && (kept[kept_count] = malloc(sizeof current)) != NULL) {
      copy(kept[kept_count++], &current);
    }
  }
  printf("inputs=%llu seconds=%ld processor-seconds=%ld edges=%zu\n", tried, (long)(time(NULL) - begin),
      (long)(clock() / CLOCKS_PER_SEC), edges);
  printf("answered=%llu handed-over=%llu handed-over-after-request=%llu exited=%llu\n", outcomes[ANSWERED],
      outcomes[HANDED_OVER], outcomes[HANDED_OVER_AFTER_REQUEST], outcomes[EXITED]);
  return 0;
}
