// Records what a program does to the files in a folder, and what it prints.
//
// Load it with LD_PRELOAD. LOGGED_FOLDER is the folder, LOG the file to append to. A record is a line with the
// operation, the file's name, a position and the length of the data, separated by tabs; then the data.

#define _GNU_SOURCE
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#define DESCRIPTORS 1024
#define NAME_BYTES 256

static int log_descriptor = -1;
static const char *folder;

// The names of open files, by descriptor. The folder itself is "/".
static char names[DESCRIPTORS][NAME_BYTES];

__attribute__((constructor)) static void start(void) {
    folder = getenv("LOGGED_FOLDER");
    const char *log = getenv("LOG");
    if (folder && log) {
        log_descriptor = syscall(SYS_openat, AT_FDCWD, log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    }
}

static void record(const char *operation, const char *name, long position, const void *data, size_t length) {
    char line[NAME_BYTES + 64];
    if (name[0] == '/') name++;
    int count = snprintf(line, sizeof line, "%s\t%s\t%ld\t%zu\n", operation, name, position, length);
    struct iovec parts[] = {{line, count}, {(void *)data, length}};
    if (syscall(SYS_writev, log_descriptor, parts, 2) != (long)(count + length)) abort();
}

// The name of a path in the folder, "/" for the folder itself, null for other paths.
static const char *name_of_path(const char *path) {
    if (log_descriptor < 0 || strncmp(path, folder, strlen(folder)) != 0) return NULL;
    const char *rest = path + strlen(folder);
    if (rest[0] == 0) return "/";
    if (rest[0] != '/') return NULL;
    return rest[1] ? rest + 1 : "/";
}

static const char *name_of(int descriptor) {
    return descriptor >= 0 && descriptor < DESCRIPTORS && names[descriptor][0] ? names[descriptor] : NULL;
}

int open(const char *path, int flags, ...) {
    va_list arguments;
    va_start(arguments, flags);
    mode_t mode = flags & O_CREAT ? va_arg(arguments, mode_t) : 0;
    va_end(arguments);
    const char *name = name_of_path(path);
    int is_new = name && syscall(SYS_faccessat, AT_FDCWD, path, F_OK) != 0;
    int descriptor = syscall(SYS_openat, AT_FDCWD, path, flags, mode);
    if (descriptor < 0 || !name) return descriptor;
    if (descriptor >= DESCRIPTORS || strlen(name) >= NAME_BYTES) abort();
    strcpy(names[descriptor], name);
    if (is_new) record("create", name, 0, NULL, 0);
    if (flags & O_TRUNC) record("truncate", name, 0, NULL, 0);
    return descriptor;
}

extern typeof(open) open64 __attribute__((alias("open")));

int close(int descriptor) {
    if (name_of(descriptor)) names[descriptor][0] = 0;
    return syscall(SYS_close, descriptor);
}

ssize_t write(int descriptor, const void *data, size_t length) {
    const char *name = name_of(descriptor);
    long position = name ? syscall(SYS_lseek, descriptor, 0, SEEK_CUR) : 0;
    ssize_t written = syscall(SYS_write, descriptor, data, length);
    if (written > 0 && name) record("write", name, position, data, written);
    if (written > 0 && descriptor == STDOUT_FILENO && log_descriptor >= 0) record("print", "", 0, data, written);
    return written;
}

ssize_t pwrite(int descriptor, const void *data, size_t length, off_t position) {
    ssize_t written = syscall(SYS_pwrite64, descriptor, data, length, position);
    if (written > 0 && name_of(descriptor)) record("write", name_of(descriptor), position, data, written);
    return written;
}

extern typeof(pwrite) pwrite64 __attribute__((alias("pwrite")));

int ftruncate(int descriptor, off_t size) {
    int result = syscall(SYS_ftruncate, descriptor, size);
    if (result == 0 && name_of(descriptor)) record("truncate", name_of(descriptor), size, NULL, 0);
    return result;
}

extern typeof(ftruncate) ftruncate64 __attribute__((alias("ftruncate")));

static int sync_file(long call, int descriptor) {
    int result = syscall(call, descriptor);
    if (result == 0 && name_of(descriptor)) record("sync", name_of(descriptor), 0, NULL, 0);
    return result;
}

int fsync(int descriptor) {
    return sync_file(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) {
    return sync_file(SYS_fdatasync, descriptor);
}

int unlink(const char *path) {
    int result = syscall(SYS_unlinkat, AT_FDCWD, path, 0);
    if (result == 0 && name_of_path(path)) record("delete", name_of_path(path), 0, NULL, 0);
    return result;
}

int rename(const char *path, const char *new_path) {
    int result = syscall(SYS_renameat, AT_FDCWD, path, AT_FDCWD, new_path);
    const char *name = name_of_path(path), *new_name = name_of_path(new_path);
    if (result == 0 && name && new_name) record("rename", name, 0, new_name, strlen(new_name));
    return result;
}
