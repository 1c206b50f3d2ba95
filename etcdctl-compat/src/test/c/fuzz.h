/* A fuzzer for the C part of etcdctl. The program runs in the fuzzer's process, against mocks of the system calls. */
#ifndef FUZZ_H
#define FUZZ_H

#include <stddef.h>
#include <stdint.h>

/* Enough for a response that is longer than the program's record of it. */
enum { PART_BYTES_MAX = 64 << 10 };

struct part {
  size_t length;
  unsigned char bytes[PART_BYTES_MAX];
};

/* Each argument and each variable ends with a zero byte. */
enum { ARGUMENTS, VARIABLES, STANDARD_INPUT, RESPONSE, PARTS };

struct input {
  struct part parts[PARTS];
  uint32_t conditions; /* selects failures of system calls, the size of reads and the time that passes */
};

enum outcome { ANSWERED, HANDED_OVER, HANDED_OVER_AFTER_REQUEST, EXITED, OUTCOMES };

/* inputs.c */
void seed_random(uint64_t seed);
size_t below(size_t limit);
void generate(struct input *input);
void mutate(struct input *input);

/* mocks.c */
enum outcome run(const struct input *input);

#endif
