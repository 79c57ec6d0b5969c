#!/usr/bin/env bash
# Prints the arguments of `go test` that select the statistical tests of Markov chains: those that reach testutil.Chains, or onBackends of
# internal/sampling, directly or through other functions of their package's test files.
set -euo pipefail
cd "$(dirname "$0")/.."
calls='testutil\.Chains\(|onBackends\('
packages=$(grep -rlE --include='*_test.go' "$calls" cmd internal pkg | xargs -n1 dirname | sort -u | sed 's|^|./|')
tests=$(for package in $packages; do
	CALLS=$calls awk '
		/^(func|var) / { name = $0; sub(/^(func|var) (\([^)]*\) )?/, "", name); sub(/[^A-Za-z0-9_].*/, "", name) }
		!/^[ \t]*\/\// { body[name] = body[name] "\n" $0 }
		END {
			pattern = ENVIRON["CALLS"]
			do {
				grown = 0
				for (name in body) {
					if (name != "" && !(name in reaches) && body[name] ~ pattern) {
						reaches[name] = grown = 1
						pattern = pattern "|[^A-Za-z0-9_]" name "[^A-Za-z0-9_]"
						if (name ~ /^Test/) print name
					}
				}
			} while (grown)
		}' "$package"/*_test.go
done | sort -u | paste -sd '|' -)
echo "-run ^(${tests:?no test calls testutil.Chains})\$" $packages
