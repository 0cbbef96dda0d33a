// Makes a folder behave like a network mount over quota, by LD_PRELOAD. Writes succeed, and only fsync or close reports the error.
// QUOTA_FILE is a part of the paths of the files that fail, and QUOTA_CALL is "fsync" or "close".
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

// Such files get descriptors from this number on, by which the kernel's filter knows them.
#define FIRST_FAILING 800

__attribute__((constructor)) static void install_filter(void) {
    int call = strcmp(getenv("QUOTA_CALL"), "close") == 0 ? SYS_close : SYS_fsync;
    struct sock_filter steps[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 3),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args)),
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, FIRST_FAILING, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EDQUOT),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog filter = {sizeof steps / sizeof steps[0], steps};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter)) abort();
}

int open64(const char *path, int flags, ...) {
    va_list more;
    va_start(more, flags);
    int descriptor = syscall(SYS_openat, AT_FDCWD, path, flags, va_arg(more, int));
    va_end(more);
    if (descriptor < 0 || (flags & O_ACCMODE) == O_RDONLY || !strstr(path, getenv("QUOTA_FILE"))) return descriptor;
    int failing = fcntl(descriptor, F_DUPFD_CLOEXEC, FIRST_FAILING);
    close(descriptor);
    return failing;
}
