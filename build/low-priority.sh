#!/bin/sh
# usage: low-priority.sh COMMAND...
# Runs a command that yields the CPU to other processes. Linux shares CPU time by session first, so the command gets a
# session with a lower priority too. timeout passes signals on to that session's processes.
exec setsid sh -c '{ echo 5 >/proc/self/autogroup; } 2>/dev/null; exec timeout 0 nice -n 5 "$@"' sh "$@"
