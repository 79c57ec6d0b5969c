# make build      the programs, in bin/
# make example    builds them, and trains examples/particles.yaml
# make test       the tests, with the XLA plugin installed first (pinned, checked by hash)
# make test-short  the quickest of them (go test -short)
# make test-heavy  the tests that call testlength.Heavy, which make test leaves out
# make test-xla   the statistical tests of Markov chains on XLA; make test runs them on the Go backend
# make test-guides  the commands and the Python code of the guides; installs PyTorch and JAX
# make test-python  all tests of the Python package, with the program, PyTorch and JAX
# make test-newest  the tests of the exporters with the newest Python, PyTorch, JAX, NumPyro and PyMC
# make test-long  also the tests that take minutes each, and all of gpu-compile
# make gpu-compile  compiles the examples for a GPU without one, and counts launches, memory, transfers and waits
# make race       the tests of concurrent code, with Go's race detector
# make check      format, vet, staticcheck, import rules, and the tests
GO          ?= go
STATICCHECK ?= honnef.co/go/tools/cmd/staticcheck@v0.8.2

# An older Go than go.mod wants downloads the release that it names.
toolchain := $(shell GO='$(GO)'; . scripts/toolchain.sh; echo $$GOTOOLCHAIN)
ifneq ($(toolchain),)
export GOTOOLCHAIN := $(toolchain)
endif

# Compilers and tests collect garbage less often: they take a tenth less processor time, and up to 3 GB of memory.
build xla fused vet staticcheck test test-short test-heavy test-xla test-long race chaos: export GOGC ?= 400

# All targets and pip compile alike, and so share Go's cache. Your own GOFLAGS follow, and win. A nested make has them already.
ifeq ($(findstring -dwarf=false,$(GOFLAGS)),)
export GOFLAGS := $(shell grep -v '^. ' scripts/goflags.txt) $(shell GOTOOLCHAIN=local $(GO) env GOFLAGS)
endif

.PHONY: all example test test-short test-heavy test-xla test-guides test-python test-newest test-packages test-long race check fmt vet staticcheck python python-lint python-program kernels fused build xla xla-cuda bench chaos gpu-compile gpu-check gpu-check-build images vulncheck release wheels kube-test slurm-test

all: build

build:
	$(GO) build -ldflags=-w -o bin/ ./cmd/...

example: build
	bin/coordinator train examples/particles.yaml

xla:
	$(GO) run ./cmd/coordinator backend install cpu

xla-cuda:
	$(GO) run ./cmd/coordinator backend install cuda13

# The slowest packages start first, in turns one that mostly waits and one that computes, and there is one process more than processors.
SLOWEST = ./internal/cli ./internal/runs ./internal/engine ./internal/coordinator/server ./pkg/models ./internal/coordinator/consensus \
	./internal/evaluate ./internal/coordinator ./pkg/samplers ./internal/coordinator/blobs ./pkg/losses
JOBS    = $$(($$(getconf _NPROCESSORS_ONLN) + 1))
TEST    = TMPDIR=$$(scripts/temporary.sh) $(GO) test -vet=off -timeout 40m -p $(JOBS)

test: xla
	KELVIN_TEST_HEAVY=0 $(TEST) $(SLOWEST) ./...

test-short: xla
	$(TEST) -short $(SLOWEST) ./...

test-heavy: xla
	heavy=$$(scripts/heavy-tests.sh) && echo "$$heavy" | xargs -L1 -P $(JOBS) env KELVIN_TEST_HEAVY=1 $(TEST)

test-xla: xla
	chains=$$(scripts/chain-tests.sh) && KELVIN_TEST_BACKENDS=xla:cpu $(TEST) $$chains

# Prints the folder of the environment with PyTorch and JAX.
GUIDES = scripts/python-env.sh test/guides/requirements.txt

# PAGES=OwnLoop runs only the tests whose names match.
test-guides: xla
	env=$$($(GUIDES)) && export PATH="$$env/bin:$$PATH"; KELVIN_TEST_LONG=1 $(TEST) -timeout 80m -count=1 -run '$(PAGES)' ./test/guides

# The tests of a file share their trained models, so each file stays in one of the two processes.
test-python: xla build
	env=$$($(GUIDES)) && PATH="$$env/bin:$$PATH" TMPDIR=$$(scripts/temporary.sh) KELVIN_TEST_PROGRAM=$$PWD/bin/coordinator \
		OMP_NUM_THREADS=1 PYTHONPATH=python PYTHONDONTWRITEBYTECODE=1 "$$env/bin/pytest" -n 2 --dist loadfile -q -p no:cacheprovider --durations=10 python/tests

# The exporters replace private functions of these libraries, so any release can break them.
EXPORTER_TESTS = $(addprefix python/tests/test_,$(addsuffix .py,jax slopes tails gradients methods modules module_state own_modules \
	terms_of_modules held_weights chains_functions chains_torch posterior_models posterior_priors posterior_sites))

test-newest: xla build
	env=$$(scripts/newest-env.sh) && PATH="$$env/bin:$$PATH" TMPDIR=$$(scripts/temporary.sh) KELVIN_TEST_PROGRAM=$$PWD/bin/coordinator KELVIN_TEST_NEWEST=1 \
		OMP_NUM_THREADS=1 PYTHONPATH=python PYTHONDONTWRITEBYTECODE=1 "$$env/bin/pytest" -n 2 --dist loadfile -q -p no:cacheprovider $(EXPORTER_TESTS)

# Installs ahead of time what the targets with Python would install. They may run beside it, and then wait for their part.
test-packages:
	scripts/python-env.sh python/requirements-dev.txt
	python3 -B test/gpu/compile/main.py --install
	$(GUIDES)

# Longer statistical tests, with many seeds and scans. When make test skips them, they say what they add (go test -v).
# If pip cannot install their packages, the guides with Python code are skipped.
test-long: xla
	env=$$($(GUIDES)) && export PATH="$$env/bin:$$PATH" KELVIN_TEST_PYTHON=$$env/bin/python; KELVIN_TEST_LONG=1 $(TEST) -timeout 120m ./test/chaos ./test/guides ./test/install $(SLOWEST) ./...
	KELVIN_TEST_LONG=1 $(MAKE) test-python
	$(MAKE) test-newest gpu-compile

# The tag makes go-xla lock its pools, whose synchronisation the detector cannot see otherwise.
race: xla
	$(GO) test -race -tags race_mu -vet=off -timeout 40m ./internal/coordinator/... ./internal/replica ./internal/replica/transport ./internal/energy/programs ./internal/evaluate/dashboard

# Releases of gofmt align some tables differently, so this is the one of the toolchain.
fmt:
	@files=$$($$($(GO) env GOROOT)/bin/gofmt -l *.go benchmarks cmd examples images internal k8s pkg test); test -z "$$files" || { echo "not gofmt'd:" $$files; exit 1; }

# Without cgo some packages use other files. make release builds everything, also for other systems.
vet:
	$(GO) vet ./...
	CGO_ENABLED=0 $(GO) build $$(grep -rlE '^//go:build.*cgo|^import "C"' --include='*.go' --exclude='*_test.go' cmd internal pkg | xargs -n1 dirname | sort -u | sed 's|^|./|')

staticcheck:
	$(GO) run $(STATICCHECK) ./...

# Errors, types and tests of the Python files; skipped without pip.
python:
	scripts/check-python.sh

python-lint:
	scripts/check-python.sh lint

# The Python package with the program, without PyTorch and JAX: small trainings, and the notebooks of examples/python, and its answers
# beside those of Go and the command line.
python-program: build
	KELVIN_TEST_PROGRAM=$$PWD/bin/coordinator scripts/check-python.sh tests
	if env=$$(scripts/python-env.sh python/requirements-dev.txt 2>/dev/null); then \
		KELVIN_TEST_PYTHON=$$env/bin/python $(TEST) -count=1 -run '^TestEveryQuestion$$' ./internal/cli; fi

# Checks that the machine code of internal/compute/lanes matches its source.
kernels:
	GO="$(GO)" scripts/kernels.sh

# Checks that ladders move with the same bits on ARM.
fused:
	GO="$(GO)" scripts/fused.sh

check: fmt vet staticcheck python fused test test-heavy test-xla

# The first table of a step in docs/benchmarks/speed.md; needs the Python packages of benchmarks/requirements.txt.
bench:
	python3 -m benchmarks.speed.step

# Trains on three coordinators and eight replicas while they are killed, frozen and cut off; docs/benchmarks/cluster.md has the results.
# KELVIN_CHAOS_SEED repeats a run.
chaos:
	KELVIN_CHAOS=long TMPDIR=$$(scripts/temporary.sh) $(GO) test -vet=off -count=1 -timeout 60m -p 1 -v ./internal/coordinator/consensus ./test/chaos

# Follows docs/kubernetes.md with a real control plane on this machine. It needs Linux and root. The first run builds the control plane,
# which takes some minutes.
kube-test: xla
	env=$$(scripts/python-env.sh python/requirements-dev.txt) && export KELVIN_TEST_PYTHON=$$env/bin/python; \
		cd test/kube && $(GO) run ./cmd/build && $(GO) test -count=1 -v -timeout 30m ./...

# Follows docs/howto/slurm.md on a Slurm of its own, in namespaces. It needs Linux, root, and Debian's slurm-wlm and munge; mpirun and
# torchrun are tested if they are there. Most of its two minutes it waits for time limits.
slurm-test: xla build
	PATH="$$PWD/bin:$$PATH" $(GO) test -vet=off -count=1 -v -parallel 3 -timeout 20m -exec $$PWD/test/slurm/cluster.sh ./test/slurm

# docs/benchmarks/speed.md describes it. pip installs XLA's compiler for CUDA. GPU_COMPILE=--help lists the options.
gpu-compile: xla build
	GO="$(GO)" TMPDIR=$$(scripts/temporary.sh) python3 -B test/gpu/compile/main.py $(GPU_COMPILE)

# Writes the folder .gpu, for a machine without Go or without a network.
gpu-check-build:
	python3 -B -m benchmarks.gpu.folder .gpu

# Without Go it runs the folder as it is. GPU_CHECK=--help lists the options.
gpu-check:
	if command -v $(GO) >/dev/null; then python3 -B -m benchmarks.gpu.folder .gpu --unpacked; fi
	@test -x .gpu/gpu-check.sh || { echo "gpu-check: no Go and no folder .gpu: copy that of \`make gpu-check-build\` from a machine with Go"; exit 1; }
	.gpu/gpu-check.sh $(GPU_CHECK)

# ghcr.io/kelvin-ebm/kelvin:<version>-{go,cpu,cuda13}, with podman, buildah or docker; without them images/Containerfile is only checked.
images:
	GO="$(GO)" scripts/images.sh

# Asks Go's database for known vulnerabilities in the programs. It needs the internet, so it is a step of a release, and not of CI.
vulncheck:
	GO="$(GO)" scripts/vulncheck.sh

# dist/: archives of the programs by platform, checksums, and a list of what is in them.
release: vulncheck
	GO="$(GO)" scripts/release.sh

# dist/: the Python package for each platform, with the program in it.
wheels: vulncheck
	GO="$(GO)" python3 scripts/wheels.py
