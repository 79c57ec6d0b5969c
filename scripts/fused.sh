#!/usr/bin/env bash
# All processes of a training must find the same bits, on every architecture. Go's compiler for ARM may join a product and a sum into one
# operation with one rounding, also across statements, unless a conversion like float64(a*b) ends the product. This shows where it does so in
# the files that move ladders and measure columns.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/toolchain.sh
files='pkg/tempering/(adapt|curve|elementary|ladder|stepsizes|swap)\.go|internal/data/tables/sums\.go'
code=$(GOOS=linux GOARCH=arm64 CGO_ENABLED=0 "${GO:-go}" build -gcflags=-S ./pkg/tempering ./internal/data/tables 2>&1)
found=$(grep -E 'FN?M(ADD|SUB)[DS]' <<<"$code" | grep -oE "($files):[0-9]+" | sort -u || true)
if [[ -n $found ]]; then
	echo "a product without a rounding of its own, write float64(a*b):" $found
	exit 1
fi
