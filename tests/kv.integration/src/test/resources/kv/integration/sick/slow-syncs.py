"""Usage: slow-syncs.py FILE PROGRAM ARGUMENT...

Becomes the program, and delays each of its syncs by the milliseconds that FILE holds at the time.
For each delayed sync, FILE.held gets a line with the milliseconds that it has waited.

A seccomp filter passes fsync and fdatasync to a child process, and no other call. So Go, which
does not use the C library, and Java, which makes many calls, are treated alike. Needs Linux 5.19.
"""
import ctypes
import fcntl
import os
import platform
import select
import struct
import sys
import time

SECCOMP, FSYNC, FDATASYNC = {"x86_64": (317, 74, 75), "aarch64": (277, 82, 83)}[platform.machine()]
PIDFD_OPEN = 434
NO_NEW_PRIVS, SET_MODE_FILTER = 38, 1
# Without WAIT_KILLABLE_RECV, each signal of a runtime would begin the delay anew.
NEW_LISTENER, WAIT_KILLABLE_RECV = 8, 32
LOAD, JUMP_IF_EQUAL, RETURN = 0x20, 0x15, 0x06
ALLOW, NOTIFY = 0x7FFF0000, 0x7FC00000
RECEIVE, SEND, CONTINUE = 0xC0502100, 0xC0182101, 1


def intercept_syncs():
    steps = [(LOAD, 0, 0, 0), (JUMP_IF_EQUAL, 2, 0, FSYNC), (JUMP_IF_EQUAL, 1, 0, FDATASYNC),
             (RETURN, 0, 0, ALLOW), (RETURN, 0, 0, NOTIFY)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
    libc = ctypes.CDLL(None, use_errno=True)
    libc.prctl(NO_NEW_PRIVS, 1, 0, 0, 0)
    listener = libc.syscall(SECCOMP, SET_MODE_FILTER, NEW_LISTENER | WAIT_KILLABLE_RECV,
                            struct.pack("HP", len(steps), ctypes.addressof(code)))
    if listener < 0:
        sys.exit("slow syncs need seccomp of Linux 5.19: " + os.strerror(ctypes.get_errno()))
    return listener


def delay_syncs(listener, program, setting):
    waiting = {}
    while True:
        ready = select.select([listener, program], [], [], 0.02 if waiting else None)[0]
        if program in ready:
            return
        try:
            if listener in ready:
                call = bytearray(80)
                fcntl.ioctl(listener, RECEIVE, call)
                waiting[struct.unpack_from("Q", call)[0]] = time.monotonic()
            release(listener, waiting, setting)
        except (FileNotFoundError, InterruptedError):
            pass  # A signal has interrupted the sync, or the program was killed.


def release(listener, waiting, setting):
    with open(setting) as file:
        delay = int(file.read())
    for call, since in list(waiting.items()):
        waited = int((time.monotonic() - since) * 1000)
        if waited >= delay:
            del waiting[call]
            fcntl.ioctl(listener, SEND, struct.pack("QqiI", call, 0, 0, CONTINUE))
            if waited >= 100:
                with open(setting + ".held", "a") as held:
                    held.write(f"{waited}\n")


def main():
    # Portable builds of Python lack os.pidfd_open.
    program = ctypes.CDLL(None).syscall(PIDFD_OPEN, os.getpid(), 0)
    listener = intercept_syncs()
    if os.fork():
        os.execvp(sys.argv[2], sys.argv[2:])
    delay_syncs(listener, program, sys.argv[1])


main()
