#!/usr/bin/env bash
# Prints the folder for the temporary files of tests: TMPDIR if it is set; else Linux's folder in memory, if it has 4 GiB free and programs can run from
# it; else /tmp. Tests link some 70 programs and sync thousands of small files, which takes a tenth of their time on a disk. Their coordinators
# also refuse data on a disk with less than a tenth free.
set -euo pipefail
memory=/dev/shm
if [[ -n ${TMPDIR:-} ]]; then
	echo "$TMPDIR"
elif [[ -w $memory ]] && grep -q " $memory tmpfs " /proc/mounts 2>/dev/null && ! grep -q " $memory tmpfs [^ ]*noexec" /proc/mounts &&
	(($(df -Pk $memory | awk 'NR == 2 { print $4 }') >= 4 << 20)); then
	echo $memory
else
	echo /tmp
fi
