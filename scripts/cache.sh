#!/usr/bin/env bash
# Prints the folder in which the checks keep their Python packages and the results of XLA's compiler for CUDA, and makes it. All clones
# share it, as they share Go's cache. It may be deleted while no check runs.
set -euo pipefail
cache=${XDG_CACHE_HOME:-$HOME/.cache}/kelvin/checks
mkdir -p "$cache"
echo "$cache"
