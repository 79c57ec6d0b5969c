#!/usr/bin/env bash
# Fails if a program that compiles against a supported commit would not compile against the working tree, and names the cause. If the clone
# lacks such a commit, the script says so and continues. Arguments name other commits than these.
set -euo pipefail
cd "$(dirname "$0")/.."
go=${GO:-go}
dir=$(mktemp -d)
trap 'rm -rf "$dir"; git worktree prune' EXIT
[ $# -gt 0 ] || set -- $(grep -m1 '^Programs, commands' CHANGELOG.md | grep -owE '[0-9a-f]{7,8}')
[ $# -gt 0 ] || { echo "apidiff: CHANGELOG.md lists no supported commits, want them in the line that begins with 'Programs, commands'"; exit 1; }
for base in "$@"; do
	if ! git cat-file -e "$base^{commit}" 2>/dev/null; then
		echo "apidiff: skipped: commit $base is not in this clone (git fetch --unshallow gets it)"
		continue
	fi
	git worktree add --quiet --detach "$dir/$base" "$base"
	"$go" run ./scripts/apiuse "$dir/$base"
done
