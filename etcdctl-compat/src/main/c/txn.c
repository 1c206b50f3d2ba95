/* txn: parses ASCII lines without escapes and flags, and leaves all others to Java. */
#include "quick.h"

#include <string.h>

/* The unread part of the current line. */
static struct bytes rest;

static bool skip(const char *text) {
  size_t length = strlen(text);
  if (rest.length < length || memcmp(rest.at, text, length) != 0) {
    return false;
  }
  rest = (struct bytes){rest.at + length, rest.length - length};
  return true;
}

static void expect(const char *text) {
  if (!skip(text)) {
    hand_over();
  }
}

/* Consumes one of the texts, and returns its index. */
static int one_of(const char *const *texts) {
  for (int i = 0; texts[i] != NULL; i++) {
    if (skip(texts[i])) {
      return i;
    }
  }
  hand_over();
}

/* Consumes text up to one of the characters or the end of the line. */
static struct bytes take_until(const char *ends) {
  struct bytes taken = {rest.at, 0};
  for (; rest.length > 0 && strchr(ends, *rest.at) == NULL; rest.at++, rest.length--) {
    taken.length++;
  }
  return taken;
}

static struct bytes take_quoted(void) {
  expect("\"");
  struct bytes text = take_until("\"");
  expect("\"");
  return text;
}

/* Consumes a blank and the following word. */
static struct bytes take_word(void) {
  expect(" ");
  struct bytes word = rest.length > 0 && *rest.at == '"' ? take_quoted() : take_until(" \"'");
  if (word.length == 0 || *word.at == '-') {
    hand_over();
  }
  return word;
}

/* The tables are in the order of Compare's enums. */
static void put_compare(void) {
  static const char *const targets[] = {"version(", "ver(", "create(", "c(", "mod(", "m(", "value(", "val(", NULL};
  static const char *const results[] = {") = ", ") > ", ") < ", ") != ", NULL};
  enum { VALUE = 3, FIRST_OPERAND_FIELD = 4 };
  int target = one_of(targets) / 2;
  struct bytes key = take_quoted();
  put_number(1, one_of(results));
  put_number(2, target);
  put_bytes(3, key);
  if (target == VALUE) {
    put_any_bytes(FIRST_OPERAND_FIELD + target, take_quoted());
  } else {
    put_any_number(FIRST_OPERAND_FIELD + target, number(take_quoted(), 10));
  }
}

/* The table is in the order of RequestOp's fields. The second word is a value or the end of a range. */
static void put_operation(void) {
  static const char *const operations[] = {"get", "put", "del", NULL};
  enum { PUT_FIELD = 2 };
  int field = 1 + one_of(operations);
  size_t operation = open_field(field);
  put_bytes(1, take_word());
  if (field == PUT_FIELD || rest.length > 0) {
    put_bytes(2, take_word());
  }
  close_field(operation);
}

/* Returns false for an empty line. */
static bool take_line(struct bytes *input) {
  rest = (struct bytes){input->at, 0};
  for (; rest.length < input->length && rest.at[rest.length] != '\n'; rest.length++) {
    unsigned char byte = rest.at[rest.length];
    if (byte < ' ' || byte > '~' || byte == '\\') {
      hand_over();
    }
  }
  if (rest.length == input->length) {
    hand_over();
  }
  *input = (struct bytes){input->at + rest.length + 1, input->length - rest.length - 1};
  return rest.length > 0;
}

/* The three blocks are the three fields of the request. */
void put_txn(void) {
  struct bytes input = read_input(UNTIL_THREE_BLANK_LINES);
  for (int block = 1; block <= 3; block++) {
    while (take_line(&input)) {
      size_t opened = open_field(block);
      if (block == 1) {
        put_compare();
      } else {
        put_operation();
      }
      close_field(opened);
      if (rest.length > 0) {
        hand_over();
      }
    }
  }
}
