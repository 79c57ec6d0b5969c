#!/usr/bin/env bash
# Builds the machine code of internal/compute/lanes from its source with the pinned compiler, and shows where it differs from the committed
# code. pip installs the compiler into bin/; without pip the script says so and succeeds.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh
version=$(sed -n 's/^const version = "\(.*\)"$/\1/p' internal/compute/lanes/gen/main.go)
zig=$PWD/bin/ziglang-$version
if [[ ! -d $zig ]] && ! python3 -m pip install --quiet --disable-pip-version-check --target "$zig" "ziglang==$version" 2>/dev/null; then
	echo "kernels: skipped: pip cannot install ziglang $version here"
	exit 0
fi
PYTHONPATH=$zig "${GO:-go}" generate ./internal/compute/lanes
git diff --exit-code --stat -- internal/compute/lanes
