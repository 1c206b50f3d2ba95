// The first process of a pod. It holds the pod's namespaces, and is the parent of orphaned processes when the
// containers share a PID namespace.
#define _POSIX_C_SOURCE 200809L
#include <signal.h>
#include <stddef.h>
#include <sys/wait.h>

int main(void) {
  // The kernel drops the signals that process 1 does not handle, unless they are blocked.
  sigset_t awaited;
  sigemptyset(&awaited);
  sigaddset(&awaited, SIGCHLD);
  sigaddset(&awaited, SIGINT);
  sigaddset(&awaited, SIGTERM);
  if (sigprocmask(SIG_BLOCK, &awaited, NULL) != 0) {
    return 1;
  }
  for (;;) {
    // One SIGCHLD can stand for several children.
    while (waitpid(-1, NULL, WNOHANG) > 0) {
    }
    int received = sigwaitinfo(&awaited, NULL);
    if (received == SIGINT || received == SIGTERM) {
      return 0;
    }
  }
}
