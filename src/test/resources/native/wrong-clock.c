// For LD_PRELOAD: adds the seconds in the file $CLOCK_ERROR_FILE to the time of day. The uptime and the times of files
// stay as they are.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static long clock_error(void) {
  char text[32] = {0};
  int saved = errno;
  const char *path = getenv("CLOCK_ERROR_FILE");
  int file = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
  long seconds = file >= 0 && read(file, text, sizeof text - 1) > 0 ? atol(text) : 0;
  if (file >= 0) close(file);
  errno = saved;
  return seconds;
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  int status = syscall(SYS_clock_gettime, clock, now);
  if (status == 0 && clock == CLOCK_REALTIME) now->tv_sec += clock_error();
  return status;
}

int gettimeofday(struct timeval *now, void *zone) {
  struct timespec exact;
  int status = clock_gettime(CLOCK_REALTIME, &exact);
  now->tv_sec = exact.tv_sec;
  now->tv_usec = exact.tv_nsec / 1000;
  return status;
}

time_t time(time_t *result) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (result) *result = now.tv_sec;
  return now.tv_sec;
}
