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

// sharedRows returns the cells of a shared table by column. It skips the test without the shared data.
func sharedRows(t *testing.T, folder, name string) (all []map[string]string) {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		t.Skip("GANGPLAN_SHARED is not set")
	}
	table, err := os.ReadFile(filepath.Join(shared, "cases", folder, name))
	if err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(strings.NewReader(string(table))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}

	for _, row := range rows[1:] {
		cells := map[string]string{}
		for i, column := range rows[0] {
			cells[column] = row[i]
		}
		all = append(all, cells)
	}
	return all
}

func cellNumber(t *testing.T, cell string) float64 {
	x, err := strconv.ParseFloat(cell, 64)
	if err != nil {
		t.Fatal(err)
	}
	return x
}

func readPlacements(t *testing.T) (all []placement) {
	for _, row := range sharedRows(t, "measured-placements", "placements.csv") {
		if row["set"] != "a800" {
			continue
		}
		p := placement{model: row["work"], parameters: 1e6 * cellNumber(t, row["parameters_millions"]),
			seconds: cellNumber(t, row["seconds"]), oneHostSeconds: cellNumber(t, row["one_host_seconds"])}
		for gpus := range strings.SplitSeq(row["gpus_by_domain"], "+") {
			p.gpusByHost = append(p.gpusByHost, int32(cellNumber(t, gpus)))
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

	table := "|Trained model|Placements|Model|Naive|\n|---|--:|--:|--:|\n" + all.row("all")
	for _, model := range slices.Sorted(maps.Keys(byModel)) {
		table += byModel[model].row("`" + model + "`")
	}
	table += halfPrecision.row("all, with 2 bytes for each parameter")
	table += fmt.Sprintf("\nThe model's step is too short in %d of the %d placements.\n", tooFast, len(placements))
	sameSection(t, validationPage, "placements", table)
}
