#!/usr/bin/env bash
# A C compiler for programs that start on any Linux with glibc 2.28 or newer, such as RHEL 8: a program linked by this machine's own
# compiler needs the glibc of this machine. The compiler is a package of the Python index.
#
#   CC=$PWD/scripts/cc-glibc.sh CGO_ENABLED=1 go build ./cmd/coordinator
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
version=$(sed -n 's|^const version = "\(.*\)"$|\1|p' "$root/internal/compute/lanes/gen/main.go")
zig=$root/bin/ziglang-$version
if [[ ! -d $zig ]]; then
	python3 -m pip install --quiet --disable-pip-version-check --target "$zig.part" "ziglang==$version" >&2
	mv -T "$zig.part" "$zig" 2>/dev/null || rm -rf "$zig.part" # another process was faster
fi
PYTHONPATH=$zig exec python3 -m ziglang cc -target x86_64-linux-gnu.2.28 "$@"
