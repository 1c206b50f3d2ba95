/* Starts the command of "lock" as Program.java does. If that fails, Java tries again and reports the error. */
#define _GNU_SOURCE
#include "quick.h"

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Returns one part of the caller's environment, which the launcher has saved in base64, or NULL after the last. */
static const char *saved_part(int number) {
  char name[48];
  snprintf(name, sizeof name, "KEELSON_CALLERS_ENVIRONMENT_%d", number);
  return getenv(name);
}

static char **callers_environment(void) {
  static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  size_t room = 1, length = 0, count = 0;
  for (int part = 0; saved_part(part) != NULL; part++) {
    room += strlen(saved_part(part));
  }
  char *text = allocate(room), **variables = allocate(room * sizeof *variables);
  unsigned bits = 0, bit_count = 0;
  for (int part = 0; saved_part(part) != NULL; part++) {
    for (const char *at = saved_part(part), *digit; *at != 0 && (digit = strchr(digits, *at)) != NULL; at++) {
      bits = bits << 6 | (unsigned)(digit - digits);
      if ((bit_count += 6) >= 8) {
        text[length++] = (char)(bits >> (bit_count -= 8));
      }
    }
  }
  text[length] = 0;
  for (char *at = text; at < text + length; at += strlen(at) + 1) {
    variables[count++] = at;
  }
  variables[count] = NULL;
  return variables;
}

/* Whether PATH is set and has only absolute directories. Otherwise Go's lookup differs from the C library's. */
static bool is_absolute(const char *path) {
  while (path != NULL && *path == '/') {
    if ((path = strchr(path, ':')) == NULL) {
      return true;
    }
    path++;
  }
  return false;
}

static bool spawn(pid_t *child, char **words) {
  static const int inherited[] = {SIGHUP, SIGCONT, SIGTSTP, SIGTTIN, SIGTTOU};
  sigset_t none, reset;
  sigemptyset(&none);
  memset(&reset, 0xff, sizeof reset); /* sigfillset omits glibc's own signals, which the command would then ignore */
  for (size_t i = 0; i < sizeof inherited / sizeof *inherited; i++) {
    sigdelset(&reset, inherited[i]);
  }
  signal(SIGCHLD, SIG_DFL); /* if the caller ignores it, the kernel discards exit codes */
  posix_spawn_file_actions_t actions;
  posix_spawnattr_t attributes;
  return posix_spawn_file_actions_init(&actions) == 0 && posix_spawnattr_init(&attributes) == 0 &&
      posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0) == 0 &&
      posix_spawnattr_setsigmask(&attributes, &none) == 0 && posix_spawnattr_setsigdefault(&attributes, &reset) == 0 &&
      posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF) == 0 &&
      posix_spawnp(child, words[0], &actions, &attributes, words, environ) == 0;
}

int start_command(struct bytes key, uint64_t revision) {
  sigset_t pending;
  sigpending(&pending);
  if (sigismember(&pending, SIGINT) || sigismember(&pending, SIGTERM) || saved_part(0) == NULL) {
    hand_over();
  }
  char *key_text = memcpy(allocate(key.length + 1), key.at, key.length), revision_text[24], **words = line.texts + 1;
  key_text[key.length] = 0;
  snprintf(revision_text, sizeof revision_text, "%llu", (unsigned long long)revision);
  environ = callers_environment(); /* hand_over keeps the launcher's environment */
  pid_t child;
  if ((strchr(words[0], '/') == NULL && !is_absolute(getenv("PATH"))) || setenv("ETCD_LOCK_KEY", key_text, false) != 0 ||
      setenv("ETCD_LOCK_REV", revision_text, false) != 0 || !spawn(&child, words)) {
    hand_over();
  }
  return child;
}
