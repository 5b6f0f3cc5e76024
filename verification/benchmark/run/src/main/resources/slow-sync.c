/* Preloaded into a process, adds $SYNC_MICROS to each sync. See SlowSync.java. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <unistd.h>

static int synchronize(const char *function, int fd) {
	int (*real)(int) = dlsym(RTLD_NEXT, function);
	usleep(atoi(getenv("SYNC_MICROS")));
	return real(fd);
}

int fdatasync(int fd) {
	return synchronize("fdatasync", fd);
}

int fsync(int fd) {
	return synchronize("fsync", fd);
}
