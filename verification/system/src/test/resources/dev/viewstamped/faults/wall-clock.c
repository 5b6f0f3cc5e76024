/*
 * Preloaded by ClockStepVerification. Shifts the wall clock, and no other, by the seconds
 * in the file $WALL_CLOCK_OFFSET: one 64-bit number, which the test changes in place.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

static int (*real_clock_gettime)(clockid_t, struct timespec *);
static volatile int64_t *offset_seconds;

__attribute__((constructor)) static void map_offset(void) {
	int file = open(getenv("WALL_CLOCK_OFFSET"), O_RDONLY);
	offset_seconds = mmap(NULL, sizeof(int64_t), PROT_READ, MAP_SHARED, file, 0);
	if (offset_seconds == MAP_FAILED) {
		abort();
	}
	close(file);
	real_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *time) {
	if (real_clock_gettime == NULL) {
		map_offset();
	}
	int result = real_clock_gettime(clock, time);
	if (result == 0 && clock == CLOCK_REALTIME) {
		time->tv_sec += *offset_seconds;
	}
	return result;
}
