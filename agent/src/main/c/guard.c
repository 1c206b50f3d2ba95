/*
 * keelson-guard SOCKET [WATCHDOG SECONDS]: kills the processes of fenced pods when their lease has expired, whatever
 * the agent does. With a watchdog device, the machine resets SECONDS after the guard has died or has failed to kill.
 *
 * Each connection carries one request, with a line "DEADLINE DIRECTORY" for the cgroup of every fenced pod, and then
 * an empty line. Times are milliseconds of CLOCK_BOOTTIME. A deadline never moves back, so an agent that has just
 * started sends 0. After a request without pods, the guard exits.
 *
 * The response is "error TEXT", or the lines "ok", "watchdog PROBLEM" and "warning TEXT", of which the last two
 * are optional. A guard outlives upgrades of the agent, so this protocol must stay compatible.
 */
#define _DEFAULT_SOURCE /* _GNU_SOURCE would select a strtoll that needs glibc 2.38 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/watchdog.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/timerfd.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

enum { PODS_MAX = 512, DIRECTORY_MAX = 256, DEPTH_MAX = 32 };
enum { TICK_MILLIS = 500, KILL_MILLIS = 50, ABANDONED_MILLIS = 60000 };

struct pod {
  long long deadline;
  char directory[DIRECTORY_MAX];
};

static struct pod pods[PODS_MAX];
static int pod_count;
static char request[PODS_MAX * (DIRECTORY_MAX + 24)];
static size_t request_length;
static long long last_request;
static bool dismissed;
static const char *unarmed_device;
static int watchdog_seconds;
static int watchdog = -1;
static char notes[1024];
static volatile sig_atomic_t terminating;

static long long now(void) {
  struct timespec time;
  clock_gettime(CLOCK_BOOTTIME, &time);
  return time.tv_sec * 1000LL + time.tv_nsec / 1000000;
}

static void fail(const char *what, const char *path) {
  fprintf(stderr, "cannot %s %s: %s\n", what, path, strerror(errno));
  exit(1);
}

/* Adds a line with errno to every response. */
static void note(const char *text) {
  size_t length = strlen(notes);
  snprintf(notes + length, sizeof notes - length, "%s: %s\n", text, strerror(errno));
}

static bool write_file(int directory, const char *name, const char *text) {
  int file = openat(directory, name, O_WRONLY);
  bool written = file >= 0 && write(file, text, strlen(text)) > 0;
  if (file >= 0) close(file);
  return written;
}

static bool was_removed(void) {
  return errno == ENOENT || errno == ENODEV;
}

/* Kills the processes directly in a cgroup. Returns whether it is known to have been empty. */
static bool kill_members(int group) {
  int file = openat(group, "cgroup.procs", O_RDONLY);
  if (file < 0) return was_removed();
  bool empty = true;
  char text[4096];
  ssize_t length;
  pid_t pid = 0;
  while ((length = read(file, text, sizeof text)) > 0) {
    empty = false;
    for (ssize_t i = 0; i < length; i++) {
      if (text[i] != '\n') {
        pid = pid * 10 + (text[i] - '0');
        continue;
      }
      if (pid > 1) kill(pid, SIGKILL); /* 0 stands for a process in another PID namespace */
      pid = 0;
    }
  }
  /* The processes of a threaded cgroup are listed in its parent. */
  if (length < 0 && !was_removed() && errno != EOPNOTSUPP) empty = false;
  close(file);
  return empty;
}

/* Kills all processes in a cgroup and its descendants. Returns whether they are known to have been empty. */
static bool kill_tree(int parent, const char *name, int depth) {
  int group = openat(parent, name, O_RDONLY | O_DIRECTORY);
  if (group < 0) return was_removed();
  bool empty = kill_members(group);
  DIR *children = depth < DEPTH_MAX ? fdopendir(group) : NULL;
  if (!children) empty = false;
  for (struct dirent *child; children && (child = readdir(children));) {
    if (child->d_type == DT_DIR && strcmp(child->d_name, ".") != 0 && strcmp(child->d_name, "..") != 0) {
      empty &= kill_tree(group, child->d_name, depth + 1);
    }
  }
  /* With cgroup v2, this also reaches processes that fork meanwhile. Otherwise the next round finds them. */
  if (!empty) write_file(group, "cgroup.kill", "1");
  if (children) closedir(children);
  else close(group);
  return empty;
}

/* With cgroup v1, a killed process cannot exit while a backup has frozen it. The freezer has its own hierarchy. */
static void thaw(const char *directory) {
  const char *memory = strstr(directory, "/memory/");
  if (!memory) return;
  char path[DIRECTORY_MAX + 32];
  int length = snprintf(path, sizeof path, "%.*s/freezer/%s/freezer.state", (int) (memory - directory), directory,
                        memory + strlen("/memory/"));
  if (length < (int) sizeof path) write_file(AT_FDCWD, path, "THAWED");
}

/*
 * Returns whether no expired pod had a process, and lowers *wait to the time until the next round. Rounds go on for an
 * empty cgroup, because the container runtime may still be starting a process there.
 */
static bool enforce(int *wait) {
  bool empty = true;
  for (int i = 0; i < pod_count; i++) {
    long long left = terminating ? 0 : pods[i].deadline - now();
    if (left <= 0) {
      empty &= kill_tree(AT_FDCWD, pods[i].directory, 0);
      thaw(pods[i].directory);
      left = KILL_MILLIS;
    }
    if (left < *wait) *wait = (int) left;
  }
  return empty;
}

/* After a rollback, the agent removes the pods but knows nothing of the guard. */
static bool is_abandoned(void) {
  if (now() - last_request < ABANDONED_MILLIS) return false;
  for (int i = 0; i < pod_count; i++) {
    if (pods[i].deadline > now() || access(pods[i].directory, F_OK) == 0) return false;
  }
  return true;
}

static void arm_watchdog(const char *device, int seconds) {
  struct watchdog_info info;
  int granted = seconds;
  watchdog = open(device, O_WRONLY | O_NONBLOCK | O_NOCTTY);
  if (watchdog < 0) {
    note("watchdog cannot be opened");
  } else if (ioctl(watchdog, WDIOC_GETSUPPORT, &info) != 0) {
    note("watchdog is not a watchdog device");
    close(watchdog);
    watchdog = -1;
  } else if (ioctl(watchdog, WDIOC_SETTIMEOUT, &granted) != 0 || granted > seconds) {
    errno = ERANGE;
    note("watchdog does not support a timeout that is short enough");
  } else if (!(info.options & WDIOF_MAGICCLOSE)) {
    errno = EOPNOTSUPP;
    note("watchdog does not keep running when the guard dies");
  }
}

static bool write_watchdog(char byte) {
  return watchdog < 0 || write(watchdog, &byte, 1) == 1;
}

/* Fails for a driver with "nowayout". The guard then keeps running, because its exit would reset the machine. */
static bool disarm_watchdog(void) {
  int option = WDIOS_DISABLECARD;
  if (watchdog >= 0 && ioctl(watchdog, WDIOC_SETOPTIONS, &option) != 0 && errno == EBUSY) return false;
  return write_watchdog('V');
}

/* Replaces the pods with those of the request. Returns an error and changes nothing, or returns NULL. */
static const char *apply_request(void) {
  static struct pod next[PODS_MAX];
  int count = 0;
  if (terminating && pod_count > 0) return "the guard is terminating";
  for (char *line = strtok(request, "\n"); line; line = strtok(NULL, "\n")) {
    char *rest;
    long long deadline = strtoll(line, &rest, 10);
    if (deadline < 0 || strncmp(rest, " /", 2) != 0 || strlen(rest) > DIRECTORY_MAX) return "malformed request";
    const char *directory = rest + 1, *name = strrchr(directory, '/');
    if (strncmp(name, "/pod", 4) != 0 && !strstr(name, "-pod")) return "not the cgroup of a pod";
    if (count == PODS_MAX) return "too many fenced pods";
    for (int i = 0; i < pod_count; i++) {
      if (pods[i].deadline > deadline && strcmp(pods[i].directory, directory) == 0) deadline = pods[i].deadline;
    }
    next[count].deadline = deadline;
    strcpy(next[count++].directory, directory);
  }
  memcpy(pods, next, count * sizeof *pods);
  pod_count = count;
  dismissed = count == 0;
  last_request = now();
  /* Arms the watchdog only now, so that an agent that fails before its first request causes no reset. */
  if (unarmed_device) arm_watchdog(unarmed_device, watchdog_seconds);
  unarmed_device = NULL;
  return NULL;
}

/* Never blocks, because the agent may stall in the middle of a request. Returns whether more is expected. */
static bool serve(int client) {
  ssize_t length = recv(client, request + request_length, sizeof request - 1 - request_length, MSG_DONTWAIT);
  if (length <= 0) return length < 0 && errno == EAGAIN;
  request_length += length;
  request[request_length] = '\0';
  if (request[0] != '\n' && !strstr(request, "\n\n")) return true;
  const char *error = apply_request();
  if (error) dprintf(client, "error %s\n", error);
  else dprintf(client, "ok\n%s", notes);
  return false;
}

/* The lock on the socket's directory keeps a second guard from taking the socket of one that still enforces. */
static int listen_at(const char *path) {
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  errno = EINVAL;
  if (path[0] != '/' || strlen(path) >= sizeof address.sun_path) fail("listen at", path);
  strcpy(address.sun_path, path);
  strrchr(address.sun_path, '/')[1] = '\0';
  int directory = open(address.sun_path, O_RDONLY | O_DIRECTORY);
  if (directory < 0 || flock(directory, LOCK_EX | LOCK_NB) != 0) fail("lock", address.sun_path);
  strcpy(address.sun_path, path);
  unlink(path);
  umask(077);
  int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
  if (listener < 0 || bind(listener, (struct sockaddr *) &address, sizeof address) != 0 || listen(listener, 8) != 0) {
    fail("listen at", path);
  }
  return listener;
}

/*
 * The timeout of poll stands still while the machine is suspended. This timer does not, so pods that have expired
 * meanwhile are killed at once when it wakes up. Setting it also clears an earlier expiry.
 */
static void set_timer(int timer, int millis) {
  struct itimerspec time = {.it_value = {millis / 1000, millis % 1000 * 1000000L}};
  timerfd_settime(timer, 0, &time, NULL);
}

/* On a termination signal, the guard kills its pods before it exits. */
static void terminate(int number) {
  terminating = number;
}

/* Avoids real-time priority, with which the kernel would refuse to enable the cgroup cpu controller. */
static void protect_self(void) {
  setsid();
  signal(SIGTERM, terminate);
  signal(SIGINT, terminate);
  signal(SIGHUP, SIG_IGN);
  signal(SIGPIPE, SIG_IGN);
  if (chdir("/") != 0) fail("change to", "/");
  if (mlockall(MCL_CURRENT | MCL_FUTURE) != 0) note("warning cannot lock its memory");
  if (!write_file(AT_FDCWD, "/proc/self/oom_score_adj", "-1000")) note("warning cannot disable the OOM killer");
  if (setpriority(PRIO_PROCESS, 0, -20) != 0) note("warning cannot raise its priority");
}

int main(int argc, char **argv) {
  if (argc != 2 && (argc != 4 || atoi(argv[3]) < 2)) {
    fputs("usage: keelson-guard SOCKET [WATCHDOG SECONDS]\n", stderr);
    return 2;
  }
  protect_self();
  int timer = timerfd_create(CLOCK_BOOTTIME, 0);
  if (timer < 0) note("warning cannot notice the end of a suspend");
  struct pollfd sources[] = {{listen_at(argv[1]), POLLIN, 0}, {-1, POLLIN, 0}, {timer, POLLIN, 0}};
  struct pollfd *listener = &sources[0], *client = &sources[1];
  if (argc == 4) {
    unarmed_device = argv[2];
    watchdog_seconds = atoi(argv[3]);
  }
  last_request = now();
  dprintf(STDOUT_FILENO, "ready\n");
  for (;;) {
    int wait = TICK_MILLIS;
    bool killing_all = terminating;
    if (enforce(&wait)) {
      if (killing_all || dismissed || is_abandoned()) {
        if (disarm_watchdog()) return 0;
        pod_count = terminating = 0;
        dismissed = true;
      }
      write_watchdog('.');
    }
    set_timer(timer, wait);
    if (poll(sources, 3, wait) <= 0 || !(listener->revents || client->revents)) continue;
    if (listener->revents || !serve(client->fd)) {
      if (client->fd >= 0) close(client->fd);
      client->fd = accept(listener->fd, NULL, NULL);
      request_length = 0;
    }
  }
}
