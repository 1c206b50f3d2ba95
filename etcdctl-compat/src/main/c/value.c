#define _GNU_SOURCE
#include "quick.h"

#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

/* Above what one request can hold. */
enum { VALUE_BYTES_MAX = 1 << 30 };

static _Noreturn void fail(const char *why) {
  fprintf(stderr, "Error: %s\n", why);
  _exit(128);
}

/*
 * The value that comes from standard input. It is kept in a file without a name, which takes the place of standard input: Java
 * can read it once more if it has to. From the first byte that is taken here there is no way back but a whole value.
 */
struct bytes read_value(void) {
  static char piece[64 << 10];
  int copy = memfd_create("value", 0);
  if (copy < 0) {
    hand_over();
  }
  size_t length = 0;
  ssize_t taken;
  while ((taken = read(STDIN_FILENO, piece, sizeof piece)) > 0) {
    length += (size_t)taken;
    if (length > VALUE_BYTES_MAX) {
      fail("the value on standard input is longer than 1 GiB");
    }
    if (write(copy, piece, (size_t)taken) != taken) {
      fail("out of memory while reading the value from standard input");
    }
  }
  if (taken < 0 && length > 0) {
    fail("put command needs 1 argument and input from stdin or 2 arguments");
  }
  if (taken < 0 || lseek(copy, 0, SEEK_SET) != 0 || dup2(copy, STDIN_FILENO) < 0 || length == 0) {
    hand_over();
  }
  void *value = mmap(NULL, length, PROT_READ, MAP_PRIVATE, copy, 0);
  if (value == MAP_FAILED) {
    hand_over();
  }
  close(copy);
  return (struct bytes){value, length};
}
