#!/usr/bin/env bash
# What only an NVIDIA GPU can tell: numerics tests, the time of a step beside JAX's with each precision and both kinds of convolutions, whether
# two cards give equal bits, and a step on one to eight cards beside PyTorch's DistributedDataParallel.
# `make gpu-check` builds the programs and runs them here. For a machine without Go or without a network, `make gpu-check-build` writes
# everything that is needed to the folder .gpu. Copy this folder, and run there
#
#   .gpu/gpu-check.sh
#
# The plugin is that in KELVIN_XLA_PLUGIN, or that of an installed JAX (jax[cuda13]==0.8.3, the version that Kelvin pins), which also has
# NVIDIA's libraries. PYTHON is the Python that has JAX and PyTorch; python3 by default.
# At the end a table shows what failed and why; the exit status is then 1.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
if [[ -x $here/coordinator ]]; then
	out=$here # this is the copy in the folder
else
	out=${GPU_DIR:-$here/../.gpu}
fi
# Packages whose tests run graphs on the backends.
packages=(pkg/backend pkg/models pkg/losses pkg/samplers internal/engine)

fail() {
	echo "gpu-check: $*" >&2
	exit 1
}

find_plugin() {
	if [[ -n ${KELVIN_XLA_PLUGIN:-} ]]; then
		[[ -f $KELVIN_XLA_PLUGIN ]] || fail "KELVIN_XLA_PLUGIN: $KELVIN_XLA_PLUGIN: no such file, want the path of xla_cuda_plugin.so"
		echo "$KELVIN_XLA_PLUGIN"
		return
	fi
	local python=${PYTHON:-python3}
	command -v "$python" >/dev/null || fail "no $python to find JAX with; set PYTHON, or KELVIN_XLA_PLUGIN to the path of xla_cuda_plugin.so"
	# find_spec of the parent package does not import JAX, which would take seconds and the GPU's memory.
	"$python" - <<'PY'
import importlib.util, pathlib, sys
spec = importlib.util.find_spec("jax_plugins")
for root in (spec.submodule_search_locations or []) if spec else []:
    for name in ("xla_cuda13", "xla_cuda12"):
        path = pathlib.Path(root) / name / "xla_cuda_plugin.so"
        if path.exists():
            print(path)
            sys.exit(0)
sys.exit("gpu-check: no CUDA plugin in this Python; `pip install 'jax[cuda13]==0.8.3'`, or set PYTHON or KELVIN_XLA_PLUGIN")
PY
}

# NVIDIA's wheels are next to JAX's plugin, in their own folders.
library_path() {
	local site dir path=
	site=$(dirname "$(dirname "$(dirname "$1")")")
	for dir in "$site"/nvidia/*/lib; do
		[[ -d $dir ]] && path=$path:$dir
	done
	echo "${path#:}"
}

build() {
	cd "$here/.."
	. scripts/toolchain.sh
	local p
	mkdir -p "$out/testdata"
	for p in "${packages[@]}"; do
		echo "gpu-check: build the tests of $p"
		mkdir -p "$out/$p"
		go test -c -o "$out/$p/${p##*/}.test" "./$p"
		[[ ! -d $p/testdata ]] || cp -r "$p/testdata" "$out/$p/"
	done
	cp -r testdata/reference "$out/testdata/"
	cp scripts/gpu-check.sh examples/replicas.yaml examples/digits/conv.yaml examples/data/digits.npz "$out/"
	mkdir -p "$out/benchmarks/speed"
	cp benchmarks/*.py "$out/benchmarks/"
	cp benchmarks/speed/*.py "$out/benchmarks/speed/"
	go build -o "$out/coordinator" ./cmd/coordinator # last: it marks the folder as complete
}

# row WHAT COMMAND… runs a command and records the result; why is the most informative line of its output.
rows=() failed=0 format='%-52s %-7s %5d s  %s'
row() {
	local what=$1 log=$out/last.log result=passed why= start=$SECONDS
	shift
	echo "gpu-check: $what"
	if "$@" >"$log" 2>&1; then
		why=$(sed -n 's/.*"median_ms": *\([0-9]*\.\{0,1\}[0-9]\{0,3\}\).*/\1 ms a step/p; s/^equal: //p; s/^step: //p; s/.*"fingerprint": "\(.*\)"/\1/p' "$log" | tail -n 1)
	else
		result=FAILED failed=1
		why=$(grep -oE '^ *--- FAIL: [^ ]+|^panic: .*|^error: .*|"why": ".*"' "$log" | sed 's/^ *--- FAIL: //' | head -n 5 | paste -sd ' ' || true)
		why=${why:-$(tail -n 1 "$log")}
		cat "$log" >&2
	fi
	rows+=("$(printf "$format" "$what" "$result" $((SECONDS - start)) "$why")")
}

skip() { rows+=("$(printf "$format" "$1" skipped 0 "$2")"); }

# steps NAME OPTION… times a step in each precision, in Kelvin and in JAX.
steps() {
	local name=$1 precision convolutions kinds=xla precisions=float32
	shift
	if [[ $backend == xla:cuda ]]; then
		precisions="float32 tf32 bf16"
		[[ $1 != --image ]] || kinds="xla patches"
	fi
	for precision in $precisions; do
		for convolutions in $kinds; do
			row "$name, $precision$([[ $1 != --image ]] || echo ", $convolutions")" \
				"$out/coordinator" bench step --backend "$backend" --precision "$precision" --convolutions "$convolutions" "${@/CHANNELS/64,128}" -o json
		done
		if [[ -n $jax && $precision != bf16 ]]; then
			# JAX's script takes the channels as two words.
			row "$name, $precision, JAX" env JAX_DEFAULT_MATMUL_PRECISION="${precision/tf32/tensorfloat32}" PYTHONPATH="$out" \
				"$jax" -m benchmarks.speed.jax_step ${*/CHANNELS/64 128}
		fi
	done
}

# digest CARDS ARGUMENT… trains for a few steps, and prints the digest of the result.
digest() {
	local cards=$1
	shift
	rm -rf "$out/run"
	CUDA_VISIBLE_DEVICES=$cards "$out/coordinator" train "$@" --backend "$backend" --out "$out/run" --quiet --set train.steps=50 \
		--set evaluate.figures=false --set evaluate.scans=2 --set evaluate.measure=0 >&2 && grep -m 1 -o '"digest": "[^"]*"' "$out/run/run.json"
}

# equal CARDS OTHERS FILE OPTION… trains twice, first with a new cache of programs. The second training has a replica on each of its cards;
# it compiles again, unless it has the same card.
equal() {
	local first=$1 second=$2 a b
	shift 2
	export KELVIN_PROGRAMS=$out/programs
	rm -rf "$KELVIN_PROGRAMS"
	a=$(digest "$first" "$@") || return
	[[ $first == "$second" ]] || rm -rf "$KELVIN_PROGRAMS"
	b=$(digest "$second" "$@" --replicas "$(wc -w <<<"${second//,/ }")") || return
	[[ $a == "$b" ]] || { echo "error: $a, then $b" && return 1; }
	echo "equal: ${a:11:16}"
}

visible_cards() { echo "${CUDA_VISIBLE_DEVICES:-$(nvidia-smi --query-gpu=index --format=csv,noheader 2>/dev/null | paste -sd , || true)}"; }

bits() {
	local cards first second
	cards=$(visible_cards)
	local digits=("$out/conv.yaml" --set "data.path=$out/digits.npz")
	IFS=, read -r first second _ <<<"$cards"
	if [[ -z $first ]]; then
		skip "equal bits" "nvidia-smi lists no card"
		return
	fi
	row "equal bits, compiled and loaded" equal "$first" "$first" "${digits[@]}"
	if [[ -z $second ]]; then
		skip "equal bits on two cards" "one card is visible"
		return
	fi
	row "equal bits on two cards, convolutions" equal "$first" "$second" "${digits[@]}"
	row "equal bits on two cards, convolutions, tf32" equal "$first" "$second" "${digits[@]}" --set backend.precision=tf32
	row "equal bits, one replica and two" equal "$first" "$first,$second" "$out/replicas.yaml"
}

# scaling times JEM's step on 1, 2, 4 and 8 cards, as far as there are so many.
scaling() {
	local python=${PYTHON:-python3} cards n
	cards=$(visible_cards)
	if [[ ! -d $out/benchmarks ]] || ! "$python" -c 'import onnxscript, torch; assert torch.cuda.is_available()' >/dev/null 2>&1; then
		skip "steps beside DistributedDataParallel" "$python has no PyTorch for CUDA, or no onnxscript"
		return
	fi
	for n in 1 2 4 8; do
		((n <= $(wc -w <<<"${cards//,/ }"))) || break
		row "JEM's step, bf16, cards: $n" env PYTHONPATH="$out" \
			"$python" -m benchmarks.speed.data_parallel --cards $n --coordinator "$out/coordinator" --keep "$out/networks"
	done
}

works() {
	"$out/coordinator" doctor --probe "$1" | tee "$out/probe.json"
	grep -q '"ok": true' "$out/probe.json"
}

tests() { (cd "$out/$1" && "./${1##*/}.test" -test.timeout 20m); }

run() {
	if [[ ! -x $out/coordinator ]]; then
		command -v go >/dev/null || fail "nothing is built in $out, and there is no Go: \`make gpu-check-build\` on a machine with Go, and copy the folder .gpu from there"
		build
	fi
	out=$(cd "$out" && pwd)
	local libraries p size
	KELVIN_XLA_PLUGIN=$(find_plugin)
	libraries=$(library_path "$KELVIN_XLA_PLUGIN")
	export KELVIN_XLA_PLUGIN KELVIN_NO_INSTALL=1 KELVIN_TEST_BACKENDS=${KELVIN_TEST_BACKENDS:-xla:cuda}
	export REFERENCE_DIR=$out/testdata/reference
	if [[ -n $libraries ]]; then
		export LD_LIBRARY_PATH=$libraries${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}
	fi
	local backend=${KELVIN_TEST_BACKENDS%%,*}
	row "$backend" works "$backend"
	for p in "${packages[@]}"; do
		[[ ! -x $out/$p/${p##*/}.test ]] || row "tests of $p" tests "$p"
	done
	local jax=${PYTHON:-python3}
	export JAX_PLATFORMS=${backend#xla:} # so that JAX fails instead of timing the CPU
	if [[ ! -d $out/benchmarks ]] || ! "$jax" -c 'import jax; jax.devices()' >/dev/null 2>&1; then
		skip "steps in JAX" "$jax has no JAX for $JAX_PLATFORMS"
		jax=
	fi
	for size in "128 64" "256 128" "1024 128" "4096 256"; do
		steps "step, batch × width ${size/ / × }" --batch "${size% *}" --hidden "${size#* }" --steps 10
	done
	steps "step, 128 images of 32 × 32" --image 32 --channels CHANNELS --batch 128 --steps 10 --repeat 50
	[[ $backend != xla:cuda ]] || bits
	[[ $backend != xla:cuda ]] || scaling
	printf '\nplugin %s\n' "$KELVIN_XLA_PLUGIN"
	printf '%s\n' "${rows[@]}"
	((!failed)) || fail "failed"
	echo "gpu-check: passed"
}

case ${1:-run} in
build)
	build
	echo "gpu-check: copy the folder .gpu to the machine with the GPU, and there: .gpu/gpu-check.sh"
	;;
run) run ;;
plugin) find_plugin ;;
*)
	echo "usage: gpu-check.sh [build|run|plugin]" >&2
	exit 2
	;;
esac
