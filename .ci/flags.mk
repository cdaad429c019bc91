# Included by the Makefile, which names the targets that get these settings in CHECKS.

# Most of a first run is compilation, so all checks share these flags, and with them the compiled packages. The
# compiler writes no debugging information, collects less garbage, and takes one processor for each package. It
# inlines only where the tests spend their time, which saves a third. Of several patterns, the last that matches a
# package applies. -trimpath and CGO_ENABLED=0 are those of a release. What is released or timed is built without these flags.
HOT := sim/... internal/engine/... internal/scheduler/... policies/... topology/... workloads/... internal/base/... internal/model/... internal/results/metrics
inlined = $(foreach packages,$(1),-gcflags=$(packages)=-dwarf=false)
plain = $(foreach packages,$(1),'-gcflags=$(packages)=-dwarf=false -l')
SHARED := -trimpath -buildvcs=false -ldflags=-w '-toolexec=env GOMAXPROCS=1 GOGC=400' $(call plain,all) \
  $(call inlined,std $(addprefix github.com/gangplan/gangplan/,$(HOT))) $(call plain,crypto/... go/... net/...)

$(CHECKS): export GOFLAGS := $(shell $(GO) env GOFLAGS) $(SHARED)
$(CHECKS): export CGO_ENABLED := 0
# The checks have memory to spare, so their programs collect less garbage.
$(CHECKS): export GOGC := 400
