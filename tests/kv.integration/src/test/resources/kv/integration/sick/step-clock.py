"""step-clock.py PID SECONDS: sets the wall clock of one process so far ahead of the machine's.

Go asks the kernel's vDSO for the time and not the C library, so libfaketime cannot do that. This
redirects clock_gettime in the process's own copy of the vDSO. It works only on x86-64.
"""
import ctypes
import os
import platform
import signal
import struct
import sys
import time

ROOM = 32


def vdso(pid: str) -> tuple[int, int]:
    """The first address of a process's vDSO, and the one after it."""
    with open(f"/proc/{pid}/maps", encoding="ascii") as maps:
        line = next(line for line in maps if line.rstrip().endswith("[vdso]"))
    first, end = line.split()[0].split("-")
    return int(first, 16), int(end, 16)


def clock_gettime(seconds: int) -> bytes:
    """Machine code that asks the kernel, and adds the seconds to both wall clocks."""
    return (bytes.fromhex("b8e4000000 0f05"  # mov eax, SYS_clock_gettime; syscall
                          "85ff 7405"        # CLOCK_REALTIME: add
                          "83ff05 7507"      # not CLOCK_REALTIME_COARSE: return
                          "488106")          # add qword [rsi], seconds
            + struct.pack("<i", seconds) + b"\xc3")


def step(pid: str, seconds: int) -> None:
    own = ctypes.cast(ctypes.CDLL("linux-vdso.so.1")["__vdso_clock_gettime"], ctypes.c_void_p)
    first, end = vdso(pid)
    entry = first + (own.value or 0) - vdso("self")[0]
    code = end - ROOM  # the padding of the last page
    memory = os.open(f"/proc/{pid}/mem", os.O_RDWR)
    os.kill(int(pid), signal.SIGSTOP)
    try:
        time.sleep(0.02)
        os.pwrite(memory, clock_gettime(seconds), code)
        os.pwrite(memory, b"\xe9" + struct.pack("<i", code - entry - 5), entry)
    finally:
        os.kill(int(pid), signal.SIGCONT)


if platform.machine() != "x86_64":
    sys.exit("step-clock.py works only on x86-64")
step(sys.argv[1], int(sys.argv[2]))
