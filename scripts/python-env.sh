#!/usr/bin/env bash
# Prints the folder of a virtual environment with the packages of a requirements file, and makes it in that of cache.sh if it is missing. It
# fails, with pip's reason on standard error, if they cannot be installed. PYTHON names another program than python3.
set -euo pipefail
cd "$(dirname "$0")/.."
needs=$1
python=${PYTHON:-python3}
env=$(scripts/cache.sh)/python-$("$python" -c 'import sys; print(sys.base_prefix, sys.version)' | cat - "$needs" | sha256sum | cut -c1-12)
if [[ ! -f $env/ready ]] && command -v flock >/dev/null; then # wait for another process that installs the same
	exec 9>"$env.lock"
	flock 9
fi
if [[ ! -f $env/ready ]]; then
	rm -rf "$env"
	if ! { "$python" -m venv "$env" && "$env/bin/pip" install --quiet --disable-pip-version-check -r "$needs"; } >&2; then
		rm -rf "$env"
		echo "pip cannot install $needs here" >&2
		exit 1
	fi
	touch "$env/ready"
fi
echo "$env"
