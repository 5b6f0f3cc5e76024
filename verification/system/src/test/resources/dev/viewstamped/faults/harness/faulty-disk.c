/*
 * Preloaded into a process, makes the files below $FAULTY_DIRECTORY fail as the files in
 * $FAULT_SWITCHES say. See FaultyDisk.java.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Returns the name of the file if it is in the directory, and else NULL. */
static const char *name_of(int fd, char path[PATH_MAX]) {
	const char *directory = getenv("FAULTY_DIRECTORY");
	char link[64];
	snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
	ssize_t length = readlink(link, path, PATH_MAX - 1);
	path[(length > 0) ? length : 0] = 0;
	return (strncmp(path, directory, strlen(directory)) == 0) ? strrchr(path, '/') + 1 : NULL;
}

/* Returns whether a switch is on. One that applies only once is turned off. */
static int is_on(const char *name, const char *file, int once) {
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/%s%s", getenv("FAULT_SWITCHES"), name, file);
	return (once ? unlink(path) : access(path, F_OK)) == 0;
}

ssize_t pread64(int fd, void *buffer, size_t count, off64_t offset) {
	ssize_t (*real)(int, void *, size_t, off64_t) = dlsym(RTLD_NEXT, "pread64");
	char path[PATH_MAX];
	const char *name = name_of(fd, path);
	if (name != NULL && is_on("fail-read-", name, 1)) {
		errno = EIO;
		return -1;
	}
	return real(fd, buffer, count, offset);
}

static int synchronize(const char *function, int fd) {
	int (*real)(int) = dlsym(RTLD_NEXT, function);
	char path[PATH_MAX];
	const char *name = name_of(fd, path);
	if (name != NULL) {
		if (is_on("fail-sync", "", 1)) {
			errno = EIO;
			return -1;
		}
		if (is_on("slow", "", 0)) {
			sleep(3);
		}
		while (is_on("hang", "", 0) || (strstr(name, "checkpoint") != NULL && is_on("hang-checkpoints", "", 0))) {
			usleep(20000);
		}
	}
	return real(fd);
}

int fdatasync(int fd) {
	return synchronize("fdatasync", fd);
}

int fsync(int fd) {
	return synchronize("fsync", fd);
}
