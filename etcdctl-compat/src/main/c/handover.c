/* Collects the notes and the record for Java, and execs it. */
#define _GNU_SOURCE
#include "quick.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/time.h>
#include <unistd.h>

/* The notes for Java. This variable also keeps the launcher from starting this program again. */
static char notes[256] = "KEELSON_ETCDCTL_HANDOVER=java";
static size_t lasting = sizeof "KEELSON_ETCDCTL_HANDOVER=java" - 1;

/* The memfd that records the bytes from the server. */
static int record_file = -1;
static size_t record_room;

static char **launcher;
static char **environment;

/* Also runs in the signal handler, so it must not allocate. */
void hand_over(void) {
  sigset_t alarm;
  set_timer(0);
  signal(SIGALRM, SIG_DFL);
  signal(SIGPIPE, SIG_DFL);
  if ((line.command & (LOCK | ELECT)) != 0) {
    signal(SIGINT, SIG_DFL); /* a shell ignores it for background jobs; Go catches it even then, but Java does not */
  }
  sigemptyset(&alarm);
  sigaddset(&alarm, SIGALRM);
  sigprocmask(SIG_UNBLOCK, &alarm, NULL);
  fcntl(record_file, F_SETFD, 0); /* Java inherits it, but the command of "lock" does not */
  execve(launcher[0], launcher, environment);
  static const char lost[] = "etcdctl: failed to run the launcher script to start Java\n";
  _exit(write(STDERR_FILENO, lost, sizeof lost - 1) < 0 ? 126 : 127);
}

void out_of_time(int signal) {
  (void)signal;
  hand_over();
}

/* The timer repeats, because channel_abort has no effect before the socket exists. */
void set_timer(int64_t millis) {
  struct itimerval timer = {{0, 100000}, {millis / 1000, millis % 1000 * 1000}};
  setitimer(ITIMER_REAL, &timer, NULL);
}

/* Stops the timer first, so that a timeout cannot hand over a partial note. */
void note_for_now(const char *text) {
  set_timer(0);
  snprintf(notes + lasting, sizeof notes - lasting, "%s", text);
}

void note(const char *text) {
  note_for_now(text);
  lasting = strlen(notes);
}

void note_call(const char *method) {
  note(" call=");
  note(method);
}

void record_up_to(size_t bytes) {
  record_room = bytes;
  if (record_file >= 0) {
    return;
  }
  struct rlimit size = {RLIM_INFINITY, RLIM_INFINITY};
  getrlimit(RLIMIT_FSIZE, &size); /* "ulimit -f" applies to a memfd too, and would kill us after the request */
  if (size.rlim_cur != RLIM_INFINITY || (record_file = memfd_create("record", MFD_CLOEXEC)) < 0) {
    hand_over();
  }
  char text[32];
  snprintf(text, sizeof text, " record=%d", record_file);
  note(text);
}

/* Java treats a truncated record as a lost connection. */
void record(const void *from, size_t length) {
  length = length < record_room ? length : record_room;
  if (length > 0) {
    record_room = write(record_file, from, length) == (ssize_t)length ? record_room - length : 0;
  }
}

/*
 * From now on SIGINT and SIGTERM stay pending, also in the launcher and while Java starts. Java reads them from its standard
 * input, which is the only inherited descriptor that it can read without opening it again.
 */
void hold_signals(void) {
  sigset_t held;
  sigemptyset(&held);
  sigaddset(&held, SIGINT);
  sigaddset(&held, SIGTERM);
  int signals = signalfd(-1, &held, SFD_CLOEXEC);
  if (signals < 0 || dup2(signals, STDIN_FILENO) < 0) {
    hand_over();
  }
  sigprocmask(SIG_BLOCK, &held, NULL);
  note(" signals");
}

void *allocate(size_t length) {
  void *memory = malloc(length);
  if (memory == NULL) {
    if (strstr(notes, " held") != NULL) {
      fprintf(stderr, "Error: out of memory\n"); /* Java would run the command of "lock" again */
      _exit(1);
    }
    if (strstr(notes, " late") != NULL) {
      note_for_now(""); /* the server has responded in time */
    }
    hand_over();
  }
  return memory;
}

void prepare_handover(char **command) {
  size_t count = 0;
  launcher = command;
  while (environ[count] != NULL) {
    count++;
  }
  environment = malloc((count + 2) * sizeof *environment);
  if (environment == NULL) {
    _exit(1);
  }
  memcpy(environment, environ, count * sizeof *environment);
  environment[count] = notes;
  environment[count + 1] = NULL;
}

void catch_alarm(void) {
  sigset_t none;
  signal(SIGPIPE, SIG_IGN);
  signal(SIGALRM, out_of_time);
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL); /* the parent may have blocked SIGALRM */
}
