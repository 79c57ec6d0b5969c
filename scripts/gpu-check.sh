#!/bin/sh
# Checks an NVIDIA GPU in eight minutes; --help lists the options. It runs from the folder that `make gpu-check-build` writes, and needs
# neither Go nor a network. PYTHON is the Python that has JAX and PyTorch; python3 by default.
here=$(cd "$(dirname "$0")" && pwd) || exit
PYTHONPATH=$here${PYTHONPATH:+:$PYTHONPATH} PYTHONSAFEPATH=1 PYTHONDONTWRITEBYTECODE=1 exec "${PYTHON:-python3}" -m benchmarks.gpu "$@"
