/* Reads values, passwords and transactions from standard input. */
#define _GNU_SOURCE
#include "quick.h"

#include <ctype.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

/** More than one request can hold. */
enum { VALUE_BYTES_MAX = 1 << 30 };

static _Noreturn void fail(const char *why) {
  fprintf(stderr, "Error: %s\n", why);
  _exit(128);
}

/* Whether this piece completes the input that Java would read. */
static bool is_last(const char *piece, size_t length, enum until until) {
  static int lines;
  static bool filled;
  for (size_t i = 0; i < length && until != UNTIL_END; i++) {
    if (piece[i] == '\n') {
      lines += until == UNTIL_ONE_LINE || !filled;
      filled = false;
    } else if (!isspace((unsigned char)piece[i])) {
      filled = true;
    }
  }
  return lines >= (until == UNTIL_ONE_LINE ? 1 : 3);
}

/*
 * Reads a command's standard input, which is never empty on return. The bytes are copied to a memfd that replaces
 * standard input, so that Java can read them again. After the first read, a handover must wait until the input is
 * complete.
 */
struct bytes read_input(enum until until) {
  if (until != UNTIL_END && isatty(STDIN_FILENO)) {
    hand_over(); /* Java reports a wrong line as soon as it is typed */
  }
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
    if (is_last(piece, (size_t)taken, until)) {
      break;
    }
  }
  if (taken < 0 && length > 0 && until == UNTIL_END) {
    fail("put command needs 1 argument and input from stdin or 2 arguments");
  }
  if (lseek(copy, 0, SEEK_SET) != 0 || dup2(copy, STDIN_FILENO) < 0 || length == 0) {
    hand_over();
  }
  void *value = mmap(NULL, length, PROT_READ, MAP_PRIVATE, copy, 0);
  if (value == MAP_FAILED) {
    hand_over();
  }
  close(copy);
  return (struct bytes){value, length};
}
