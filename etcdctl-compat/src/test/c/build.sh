#!/usr/bin/env bash
# Builds DIRECTORY/fuzz: the C part of etcdctl with AddressSanitizer and UBSan, linked with the fuzzer and its mocks.
set -euo pipefail
out=$(readlink -f "$1")
cd "$(dirname "$(readlink -f "$0")")"

flags=(-std=c11 -O1 -g -Wall -Wextra -Werror -U_FORTIFY_SOURCE -fno-pie "-fsanitize=address,undefined"
  -fno-sanitize-recover=all)
for source in ../../main/c/*.c; do
  gcc "${flags[@]}" -fsanitize-coverage=trace-pc -c "$source" -o "$out/$(basename "$source" .c).part.o"
done
ld -r -o "$out/program.o" "$out"/*.part.o

# The program's variables get sections of their own, which the fuzzer resets before each input.
changes=(--rename-section .data=program_data --rename-section .bss=program_bss)
aliases=()
for name in main malloc free execve _exit getaddrinfo connect poll recv send read write mmap fwrite fprintf \
  clock_gettime sigtimedwait posix_spawnp; do
  changes+=(--redefine-sym "$name=mock_$name")
done
for name in socket setsockopt freeaddrinfo close fcntl memfd_create lseek dup2 fflush dlopen setitimer signal \
  sigaction sigprocmask signalfd getrlimit isatty shutdown setenv waitpid; do
  changes+=(--redefine-sym "$name=mock_$name")
  aliases+=("-Wl,--defsym=mock_$name=mock_zero")
done
objcopy "${changes[@]}" "$out/program.o"
gcc "${flags[@]}" -no-pie "${aliases[@]}" -o "$out/fuzz" ./*.c "$out/program.o" -ldl
