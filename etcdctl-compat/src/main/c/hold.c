/*
 * Holds a lock or leads an election: renews the lease until a signal arrives or the command exits, then deletes the key.
 * Java must not take over in between: the lease could expire while it starts, and the launcher's shell would reap the command.
 */
#define _GNU_SOURCE
#include "quick.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

enum { ATTEMPT_MS = 5000, ROUND_PAUSE_MS = 250 };
/* etcd's maximum TTL. */
static const uint64_t SECONDS_MAX = 9000000000;

static struct bytes login, renewal;
static int64_t renew_at, expires_at;
static bool connected = true;

static int64_t now_ms(void) {
  return now_ns() / 1000000;
}

static void take_ttl(uint64_t seconds) {
  int64_t millis = seconds > SECONDS_MAX ? 0 : (int64_t)seconds * 1000;
  renew_at = now_ms() + millis / 3;
  expires_at = now_ms() + millis;
}

/* A failed login is ignored, because authentication may have been disabled. */
static bool reconnect(void) {
  struct bytes answer;
  if (!channel_select(line.endpoint) || !channel_connect() || !channel_handshake() || !greet()) {
    return false;
  }
  if (login.length > 0 && ask("Auth/Authenticate", login, &answer)) {
    use_token(find_field(answer, 2).content);
  }
  return true;
}

/* Makes one attempt. After a failure, the next attempt uses the next endpoint. */
static void renew(int64_t millis_left) {
  struct bytes answer;
  set_timer(millis_left < ATTEMPT_MS ? millis_left : ATTEMPT_MS);
  connected = (connected || reconnect()) && ask("Lease/LeaseKeepAlive", renewal, &answer);
  if (connected) {
    take_ttl(find_field(answer, 3).value);
    free((void *)(uintptr_t)answer.at);
  } else {
    channel_close();
    const char *next = next_endpoint(line.endpoint);
    line.endpoint = next == NULL ? line.endpoints : next;
    renew_at = now_ms() + (next == NULL ? ROUND_PAUSE_MS : 0);
  }
  set_timer(0);
}

/* Renews the lease until one of these blocked signals arrives. Returns false if the lease is lost first. */
static bool keep_until(const sigset_t *signals) {
  for (int64_t now = now_ms(); now < expires_at; now = now_ms()) {
    int64_t pause = (renew_at < expires_at ? renew_at : expires_at) - now;
    pause = pause < 0 ? 0 : pause;
    if (sigtimedwait(signals, NULL, &(struct timespec){pause / 1000, pause % 1000 * 1000000}) > 0) {
      return true;
    }
    if (pause == 0) {
      renew(expires_at - now);
    }
  }
  return false;
}

static void await_signal(void) {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  if (!keep_until(&signals)) {
    fprintf(stderr, "Error: %ssession expired\n", line.command == ELECT ? "elect: " : "");
    _exit(1);
  }
}

/* Returns the status, as waitpid encodes it. As with etcd's client, the command continues if the lease is lost. */
static int await_command(int child) {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGCHLD);
  sigprocmask(SIG_BLOCK, &signals, NULL);
  int status = 0;
  for (bool leased = true; TEMP_FAILURE_RETRY(waitpid(child, &status, leased ? WNOHANG : 0)) == 0;) {
    leased = keep_until(&signals);
  }
  sigprocmask(SIG_UNBLOCK, &signals, NULL);
  return status;
}

/* Java retries a failed release, and reports a command that a signal has killed. */
static void release(struct bytes key, int status) {
  char text[32];
  snprintf(text, sizeof text, " status=%d", status);
  note(text);
  signal(SIGALRM, out_of_time);
  if (!connected || !WIFEXITED(status)) {
    hand_over();
  }
  begin_request();
  put_bytes(1, key);
  ask_repeatable("KV/DeleteRange", end_request());
  channel_close();
  if (status != 0) {
    fprintf(stderr, "Error: exit status %d\n", WEXITSTATUS(status));
    _exit(WEXITSTATUS(status));
  }
}

static void abort_attempt(int signal) {
  (void)signal;
  channel_abort();
}

void hold(struct bytes granted, struct bytes pair, uint64_t revision) {
  struct bytes key = find_field(pair, 1).content;
  take_ttl(find_field(granted, 3).value);
  login = login_request();
  begin_request();
  put_number(1, (int64_t)find_field(granted, 2).value);
  renewal = end_request();
  int child = line.command == LOCK && line.count > 1 ? start_command(key, revision) : 0;
  note_for_now(" held");
  record_up_to(0);
  /* Without SA_RESTART, because a restarted connect() would begin a new attempt after every abort. */
  sigaction(SIGALRM, &(struct sigaction){.sa_handler = abort_attempt}, NULL);
  line.timeout_ms = ATTEMPT_MS; /* --command-timeout does not apply to locks */
  if (child == 0) {
    print_pair(pair, true);
    flush_output();
    await_signal();
  }
  release(key, child == 0 ? 0 : await_command(child));
}
