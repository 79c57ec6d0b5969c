#!/usr/bin/env bash
# Fails if the programs, as this Go builds them, call code with a known vulnerability. The database is on the internet; without it there
# is a warning. GOVULNCHECK names the program, which is otherwise built first.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh
go=${GO:-go}
found=3 # the exit code of govulncheck, which `go run` would hide
status=0
if [[ -z ${GOVULNCHECK:-} ]]; then
	dir=$(mktemp -d)
	trap 'rm -rf "$dir"' EXIT
	GOVULNCHECK=$dir/govulncheck
	GOBIN=$dir "$go" install golang.org/x/vuln/cmd/govulncheck@v1.11.0 || status=1
fi
[[ $status != 0 ]] || "$GOVULNCHECK" ./cmd/... || status=$?
if [[ $status == "$found" ]]; then
	echo "vulncheck: the programs have known vulnerabilities: update Go or the modules above; scripts/release.sh and scripts/wheels.py build without this check" >&2
	exit 1
elif [[ $status != 0 ]]; then
	echo "vulncheck: warning: govulncheck could not run, so nothing was checked: repeat make vulncheck with access to vuln.go.dev" >&2
fi
