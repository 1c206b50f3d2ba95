#define _GNU_SOURCE
#include "quick.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

/* The launcher, which this variable keeps from starting this program once more. */
static char java_only[] = "KEELSON_QUICK=no";
/* What has been received after the request was sent. Java takes that as the outcome, and does not send it again. */
static char received[sizeof "KEELSON_ETCDCTL_RECEIVED=" + 2 * RECORD_BYTES_MAX] = "KEELSON_ETCDCTL_RECEIVED=";
static char too_late[] = "KEELSON_ETCDCTL_RECEIVED=late";

struct record record;

static char **launcher;
static char **environment;
static size_t variables;
static volatile sig_atomic_t asked;

/* Runs in the signal handler as well: nothing here may allocate. */
static _Noreturn void start_java(char *outcome) {
  struct itimerval none = {{0, 0}, {0, 0}};
  sigset_t alarm;
  setitimer(ITIMER_REAL, &none, NULL);
  signal(SIGALRM, SIG_DFL);
  signal(SIGPIPE, SIG_DFL);
  sigemptyset(&alarm);
  sigaddset(&alarm, SIGALRM);
  sigprocmask(SIG_UNBLOCK, &alarm, NULL);
  environment[variables] = java_only;
  environment[variables + 1] = outcome;
  execve(launcher[0], launcher, environment);
  static const char lost[] = "etcdctl: failed to run the launcher script to start Java\n";
  _exit(write(STDERR_FILENO, lost, sizeof lost - 1) < 0 ? 126 : 127);
}

void hand_over(void) {
  if (!asked) {
    start_java(NULL);
  }
  static const char digits[] = "0123456789abcdef";
  char *end = received + strlen(received);
  for (size_t i = 0; i < record.length; i++) {
    *end++ = digits[record.bytes[i] >> 4];
    *end++ = digits[record.bytes[i] & 0xf];
  }
  start_java(received);
}

static void out_of_time(int signal) {
  (void)signal;
  start_java(asked ? too_late : NULL);
}

void hand_over_after(int64_t millis) {
  struct itimerval once = {{0, 0}, {millis / 1000, millis % 1000 * 1000}};
  setitimer(ITIMER_REAL, &once, NULL);
}

void *allocate(size_t length) {
  void *memory = malloc(length);
  if (memory == NULL) {
    hand_over();
  }
  return memory;
}

void prepare_handover(char **command) {
  launcher = command;
  while (environ[variables] != NULL) {
    variables++;
  }
  environment = malloc((variables + 3) * sizeof *environment);
  if (environment == NULL) {
    _exit(1);
  }
  memcpy(environment, environ, variables * sizeof *environment);
  environment[variables + 2] = NULL;
}

void catch_alarm(void) {
  sigset_t none;
  signal(SIGPIPE, SIG_IGN);
  signal(SIGALRM, out_of_time);
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL); /* whoever started us may have blocked the alarm */
}

void never_repeat(void) {
  asked = 1;
}
