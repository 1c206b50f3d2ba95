/* Linked into the guard, this makes a regular file pass for a watchdog device. The file records what is written. */
#include <linux/watchdog.h>
#include <stdarg.h>

int ioctl(int file, unsigned long command, ...) {
  va_list arguments;
  va_start(arguments, command);
  if (command == WDIOC_GETSUPPORT) va_arg(arguments, struct watchdog_info *)->options = WDIOF_MAGICCLOSE;
  va_end(arguments);
  return file < 0 ? -1 : 0;
}
