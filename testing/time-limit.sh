#!/bin/sh
# Limits the time of the shell that starts it in the background. At the limit, it names what is running, sends ALRM to that
# shell and kills the shell's other descendants. It ends by itself when the shell does.
#
#   trap 'exit 124' ALRM
#   sh time-limit.sh NAME SECONDS $$ &
set -u
name=$1 limit=$2 shell=$3
command -v ps >/dev/null || { echo "$name has no time limit, because ps is not installed" >&2; exit 1; }

children() {
    ps -A -o pid= -o ppid= | awk -v parent="$1" -v self=$$ '$2 == parent && $1 != self { print $1 }'
}

# Each process is stopped first, so that it cannot start a child that the search has missed.
kill_tree() {
    kill -STOP "$1" 2>/dev/null || return 0
    for child in $(children "$1"); do
        kill_tree "$child"
    done
    kill -KILL "$1" 2>/dev/null
}

waited=0
until [ "$waited" -ge "$limit" ]; do
    sleep 1 >/dev/null 2>&1
    # Asking for the parent, and not whether the pid exists, is safe against a zombie and a reused pid.
    [ "$(ps -o ppid= -p $$)" -eq "$shell" ] || exit 0
    waited=$((waited + 1))
done

echo "$name is still running after $limit seconds" >&2
# A shell without a trap ends at once and orphans its children. One with a trap may start another just before the signal.
before=$(children "$shell")
kill -ALRM "$shell"
for pid in $before $(children "$shell"); do
    kill_tree "$pid"
done
