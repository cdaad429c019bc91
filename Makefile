# `make` alone lists the targets. `make test` needs nothing but Go.
SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help

GO ?= go
PKGS ?= ./...
BENCH ?= .
COUNT ?= 1
RUNS ?= 3
FUZZTIME ?= 10s
export GO FUZZTIME

.PHONY: help build dist demo test long race lint check e2e bench microbench golden fuzz cover

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z0-9]+:.*## / { printf "%-10s %s\n", $$1, $$2 }' Makefile

build: ## build bin/gangplan
	$(GO) build -o bin/ ./cmd/...

dist: ## build archives for Linux, macOS and Windows, with checksums, into dist/
	.ci/dist

demo: ## simulate the embedded scenario under three policies
	$(GO) run ./cmd/gangplan demo

# Most of a first run is compilation. So vet is left to lint, and the compiler writes no debugging information,
# collects less garbage, and takes one processor for each package. It inlines only where the tests spend their
# time, which saves a third. Of several patterns, the last that matches a package applies.
HOT := sim/... policies/... topology/... workloads/... internal/base/... internal/model/... internal/results/metrics
inlined = $(foreach packages,$(1),-gcflags=$(packages)=-dwarf=false)
plain = $(foreach packages,$(1),'-gcflags=$(packages)=-dwarf=false -l')
test long: export GOFLAGS := $(shell $(GO) env GOFLAGS) '-toolexec=env GOMAXPROCS=1' $(call plain,all) \
  $(call inlined,std $(addprefix github.com/gangplan/gangplan/,$(HOT))) $(call plain,crypto/... go/... net/...)

# The tag short leaves out the tests that compile Kubernetes' API types, and lint runs those of internal/dev.
test: PKGS = $$($(GO) list -e ./... | grep -v /internal/dev/)
test: ## run the tests on small samples (PKGS=./sim/... for some)
	GOGC=400 $(GO) test -vet=off -short -tags short $(PKGS)

long: ## run the tests on full samples and on the public traces
	DATADRIVEN_QUIET_LOG=true $(GO) test -vet=off -v -timeout 20m $(PKGS) | awk -f .ci/summary.awk

race: ## run all tests under the race detector (PKGS=./internal/study for some)
	$(GO) test -race $(PKGS)

lint: ## golangci-lint if installed, else go vet and staticcheck; then the rules of internal/dev/archtest
	.ci/lint

check: gofmt build lint apidiff corpus test long cross rerun ## what CI runs first: gofmt, build, lint, apidiff, the corpus, test, long, vet for 386, determinism on one processor

e2e: ## slow checks that need more than Go: the same bytes on 386 and arm64, one processor, with -race; run directories read by DuckDB; reports in Chromium; a sweep on Slurm; a dump of a kube-apiserver; the scripts of advise on Kueue; a fetch from Prometheus; the release archive
	$(MAKE) -j2 e2e-kueue e2e-others

# Kueue's cases mostly wait for its controllers, so they run beside the other checks.
.PHONY: e2e-kueue e2e-others
e2e-kueue:
	.ci/kueue

e2e-others:
	.ci/cross
	.ci/duckdb
	.ci/chromium
	.ci/slurm
	.ci/kube
	.ci/prometheus
	.ci/archive
	$(GO) test -vet=off -short -race ./internal/study/...

bench: ## time whole runs (BASE=commit to compare, WORKS=regexp, RUNS=3, PLOT=docs/scaling.svg)
	$(GO) run ./internal/dev/bench -base '$(BASE)' -plot '$(PLOT)' -count $(RUNS) $(if $(WORKS),-works '$(WORKS)')

microbench: ## run the Go benchmarks (BENCH=Queue COUNT=10), kept in bench.txt for benchstat
	$(GO) test -run '^$$' -bench '$(BENCH)' -benchmem -count $(COUNT) $(PKGS) | tee bench.txt

golden: ## rewrite golden files, generated docs and baselines
	.ci/golden

fuzz: ## fuzz every target for FUZZTIME (10s)
	.ci/fuzz

cover: ## statement coverage of the whole module, by function in cover.out
	$(GO) test -coverpkg=./... -coverprofile=cover.out ./...
	$(GO) tool cover -func=cover.out | tail -n 1

# The steps of check.
.PHONY: gofmt apidiff corpus cross rerun

gofmt:
	@files=$$(gofmt -l .); \
	if [ -n "$$files" ]; then echo "not gofmt-ed:"; echo "$$files"; exit 1; fi

apidiff:
	.ci/apidiff

corpus:
	$(GO) run ./cmd/gangplan check testdata/corpus

cross:
	GOARCH=386 $(GO) vet ./...

rerun:
	.ci/rerun
