/* Validates and prints responses in the default output format. */
#include "quick.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* The exit code that a shell reports for SIGPIPE. */
enum { EXIT_SIGPIPE = 128 + 13 };

static void fail_output(void) {
  if (errno == EPIPE) {
    _exit(EXIT_SIGPIPE);
  }
  fprintf(stderr, "Error: failed to write the output: %s\n", strerror(errno));
  _exit(1);
}

static void write_out(struct bytes text) {
  if (text.length > 0 && fwrite(text.at, 1, text.length, stdout) != text.length) {
    fail_output();
  }
}

void print_line(struct bytes text) {
  write_out(text);
  write_out((struct bytes){(const unsigned char *)"\n", 1});
}

void flush_output(void) {
  if (fflush(stdout) != 0) {
    fail_output();
  }
}

/* Validates a KeyValue, and prints it if "printed" is set. An omitted value leaves an empty line. */
bool print_pair(struct bytes pair, bool printed) {
  struct bytes key = {0}, value = {0};
  struct field field;
  while (pair.length > 0) {
    if (!take_field(&pair, &field)) {
      return false;
    }
    if (field.number == 1) {
      key = field.content;
    } else if (field.number == 5) {
      value = field.content;
    }
  }
  if (printed && !line.values_only) {
    print_line(key);
  }
  if (printed) {
    print_line(value);
  }
  return true;
}

static struct {
  uint64_t second, third;
} numbers;

/* The KeyValues are in field 2, or in field 3 of a deletion, whose field 2 is the count. */
static bool pairs(struct bytes answer, bool printed) {
  uint64_t place = line.command == DEL ? 3 : 2;
  struct field field;
  while (answer.length > 0) {
    if (!take_field(&answer, &field)) {
      return false;
    }
    if (field.number == 2) {
      numbers.second = field.value;
    } else if (field.number == 3) {
      numbers.third = field.value;
    }
    if (line.command != GRANT && field.number == place && !print_pair(field.content, printed)) {
      return false;
    }
  }
  return true;
}

/* Validates or prints a list of users or roles. */
static bool names(struct bytes answer, bool printed) {
  struct field field;
  while (answer.length > 0) {
    if (!take_field(&answer, &field)) {
      return false;
    }
    if (printed && field.number == 2) {
      print_line(field.content);
    }
  }
  return true;
}

static bool rows(struct bytes answer, bool printed) {
  return line.command == NAME_LIST ? names(answer, printed) : pairs(answer, printed);
}

bool is_whole(struct bytes answer) {
  return rows(answer, false);
}

bool has_only_header(struct bytes answer) {
  struct field field;
  while (answer.length > 0) {
    if (!take_field(&answer, &field) || field.number != 1) {
      return false;
    }
  }
  return true;
}

void print(struct bytes answer) {
  char text[64] = "";
  if (line.command == PUT) {
    strcpy(text, "OK\n");
  } else if (line.command == DEL) {
    sprintf(text, "%lld\n", (long long)numbers.second);
  } else if (line.command == GRANT) {
    sprintf(text, "lease %016llx granted with TTL(%llds)\n", (long long)numbers.second, (long long)numbers.third);
  }
  write_out((struct bytes){(const unsigned char *)text, strlen(text)});
  if (line.command != HEALTH) {
    rows(answer, true);
  }
  flush_output();
}
