#!/usr/bin/env bash
# Prints the folder of a virtual environment with the newest Python and the newest releases of python/requirements-newest.txt, and lists
# their versions on standard error. The Python is NEWEST_PYTHON, or else conda-forge's, which micromamba installs in the folder of cache.sh.
set -euo pipefail
cd "$(dirname "$0")/.."
needs=python/requirements-newest.txt
python=${NEWEST_PYTHON:-}
if [[ -z $python ]]; then
	if ! command -v micromamba >/dev/null; then
		echo "the newest Python: there is no micromamba to install it: install micromamba, or set NEWEST_PYTHON to that Python's program" >&2
		exit 1
	fi
	prefix=$(scripts/cache.sh)/newest-python
	if [[ -d $prefix/conda-meta ]]; then action=update; else action=create; fi
	micromamba $action --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge python >&2
	python=$prefix/bin/python3
fi
env=$(PYTHON=$python scripts/python-env.sh $needs)
"$env/bin/pip" install --quiet --disable-pip-version-check --upgrade -r $needs >&2
{
	"$env/bin/python" --version
	"$env/bin/pip" freeze | grep -iE "^($(grep -v '^#' $needs | paste -sd'|' -))=="
} >&2
echo "$env"
