#!/usr/bin/env bash
# Builds the archives of a release: the programs for each platform, their checksums, and a list of what is in them.
#
#   scripts/release.sh [PLATFORM…]   linux/amd64 linux/arm64 darwin/arm64 darwin/amd64 windows/amd64 by default
#
# They are written to dist/, or to the folder in DIST. For linux/amd64, where XLA's plugins are, the programs find these plugins, and start
# with glibc 2.28 or newer: scripts/cc-glibc.sh is their C compiler unless CC names another. On other platforms they compute in pure Go.
# Files have the time of the commit, so that the same commit gives the same archives.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh
go=${GO:-go}
dist=$(realpath -m "${DIST:-dist}")
version=${VERSION:-$(git describe --tags --always --dirty)}
time=$(git log -1 --format=%ct)
platforms=("$@")
[[ $# -gt 0 ]] || platforms=(linux/amd64 linux/arm64 darwin/arm64 darwin/amd64 windows/amd64)

if [[ -n $(ls -A "$dist" 2>/dev/null) ]]; then
	echo "release: $dist: not empty, want it removed, or another folder in DIST" >&2
	exit 1
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
made=$work/made # moved to dist when it is complete
mkdir "$made"
contents=$made/kelvin-$version-contents.txt
for platform in "${platforms[@]}"; do
	name=kelvin-$version-${platform/\//-}
	folder=$work/$name
	mkdir -p "$folder"
	cgo=0 cc=
	[[ $platform != linux/amd64 ]] || cgo=1 cc=${CC:-$PWD/scripts/cc-glibc.sh}
	echo "release: $name"
	GOOS=${platform%/*} GOARCH=${platform#*/} CGO_ENABLED=$cgo CC=$cc "$go" build -trimpath -ldflags="-s -w -X $(<scripts/version-symbol.txt)=$version" -o "$folder/" ./cmd/coordinator ./cmd/replica
	cp LICENSE README.md CHANGELOG.md "$folder/"
	find "$folder" -exec touch -d "@$time" {} +
	{
		echo "$name"
		(cd "$work" && find "$name" -type f -printf '  %s %P\n' | LC_ALL=C sort -k2)
		echo "  modules of coordinator:"
		"$go" version -m "$folder"/coordinator* | awk '$1 == "dep" {print "    " $2, $3, $4}'
	} >>"$contents"
	tar --sort=name --owner=0 --group=0 --numeric-owner -C "$work" -cf - "$name" | gzip -n >"$made/$name.tar.gz"
done
(cd "$made" && sha256sum -- * >"$work/sums" && mv "$work/sums" "kelvin-$version-checksums.txt")
mkdir -p "$dist"
mv "$made"/* "$dist"
ls -l "$dist"
