#!/usr/bin/env bash
# Fails if a program that compiles against one of the commits below would not compile against the working tree, and names the cause. If the clone
# lacks such a commit, the script says so and continues. Arguments name other commits than these.
set -euo pipefail
cd "$(dirname "$0")/.."
go=${GO:-go}
dir=$(mktemp -d)
trap 'rm -rf "$dir"; git worktree prune' EXIT
[ $# -gt 0 ] || set -- 031cd84 29f4110 40f897bd f2d2ffd5 296dadf4 49120396 843e5c29 362d507d d2712127
for base in "$@"; do
	if ! git cat-file -e "$base^{commit}" 2>/dev/null; then
		echo "apidiff: skipped: commit $base is not in this clone (git fetch --unshallow gets it)"
		continue
	fi
	git worktree add --quiet --detach "$dir/$base" "$base"
	"$go" run ./scripts/apiuse "$dir/$base"
done
