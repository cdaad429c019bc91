package verify

import (
	"encoding/csv"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
)

// placement is a measured training step of A800 GPUs on several hosts.
type placement struct {
	model      string
	parameters float64
	gpusByHost []int32

	seconds        float64
	oneHostSeconds float64 // of the step with as many GPUs on one host
}

func readPlacements(t *testing.T) (all []placement) {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		t.Skip("GANGPLAN_SHARED is not set")
	}
	table, err := os.ReadFile(filepath.Join(shared, "cases", "measured-placements", "placements.csv"))
	if err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(strings.NewReader(string(table))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	number := func(text string) float64 {
		x, err := strconv.ParseFloat(text, 64)
		if err != nil {
			t.Fatal(err)
		}
		return x
	}

	for _, row := range rows[1:] {
		cell := func(column string) string { return row[slices.Index(rows[0], column)] }
		if cell("set") != "a800" {
			continue
		}
		p := placement{model: cell("work"), parameters: 1e6 * number(cell("parameters_millions")),
			seconds: number(cell("seconds")), oneHostSeconds: number(cell("one_host_seconds"))}
		for gpus := range strings.SplitSeq(cell("gpus_by_domain"), "+") {
			p.gpusByHost = append(p.gpusByHost, int32(number(gpus)))
		}
		all = append(all, p)
	}
	return all
}

// a800Fabric has the source's eight hosts. Its 100 GB/s of RDMA are four NICs of a100-hdr, and an A800 has 400 of the
// 600 GB/s of an A100's NVLink.
func a800Fabric(t *testing.T) *fabric.Fabric {
	p, _ := fabric.Lookup("a100-hdr")
	p.NICs = 4
	p.DomainBusBW *= 400.0 / 600
	f, _, err := fabric.Alone(p, 8, 8)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// predicted returns the seconds of the step on one host, with the all-reduce of the placement in place of its own.
func (p *placement) predicted(f *fabric.Fabric, bytesPerParameter float64) float64 {
	var spread []fabric.Pod
	var together fabric.Pod
	for host, gpus := range p.gpusByHost {
		spread = append(spread, fabric.Pod{Node: int32(host), GPUs: gpus * topology.Milli})
		together.GPUs += gpus * topology.Milli
	}
	gradients := fabric.Traffic{Bytes: int64(p.parameters * bytesPerParameter)}
	added := idleCost(f, spread, gradients).Nanos - idleCost(f, []fabric.Pod{together}, gradients).Nanos
	return p.oneHostSeconds + float64(added)/1e9
}

func TestTheManualGivesTheErrorsOnMeasuredPlacements(t *testing.T) {
	placements, f := readPlacements(t), a800Fabric(t)
	var all, halfPrecision errorPairs
	byModel := map[string]*errorPairs{}
	tooFast := 0
	for _, p := range placements {
		modelError, baselineError := p.predicted(f, 4)/p.seconds-1, p.oneHostSeconds/p.seconds-1
		all.add(modelError, baselineError)
		halfPrecision.add(p.predicted(f, 2)/p.seconds-1, baselineError)
		if byModel[p.model] == nil {
			byModel[p.model] = &errorPairs{}
		}
		byModel[p.model].add(modelError, baselineError)
		if math.Signbit(modelError) {
			tooFast++
		}
	}

	table := "|Trained model|Placements|Model|Baseline|\n|---|--:|--:|--:|\n" + all.row("all")
	for _, model := range slices.Sorted(maps.Keys(byModel)) {
		table += byModel[model].row("`" + model + "`")
	}
	table += halfPrecision.row("all, with 2 bytes for each parameter")
	table += fmt.Sprintf("\nThe model's step is too short in %d of the %d placements.\n", tooFast, len(placements))
	sameSection(t, validationPage, "placements", table)
}
