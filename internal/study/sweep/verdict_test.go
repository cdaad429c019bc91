package sweep

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// madeUpSweep has one cell for each combination of some axes, with the work delay in hours that a function gives it.
func madeUpSweep(axes []Axis, hours func(values map[string]string) float64) *Sweep {
	s := &Sweep{Axes: axes, Cells: []Cell{{}}}
	for _, a := range axes {
		var cells []Cell
		for _, c := range s.Cells {
			for k, value := range a.Values {
				cells = append(cells, Cell{At: append(slices.Clone(c.At), k), Values: append(slices.Clone(c.Values), value)})
			}
		}
		s.Cells = cells
	}

	for i := range s.Cells {
		c := &s.Cells[i]
		values := map[string]string{"policy": "gang", "nodes": "8"}
		for k, a := range axes {
			values[a.Name] = c.Values[k]
		}
		nodes, _ := strconv.ParseFloat(values["nodes"], 64)
		delay := 3600 * hours(values)
		c.Policy = values["policy"]
		c.Digest = fmt.Sprint(values)
		c.Metrics = metrics.Values{
			{Name: "work.jobs", Number: 9}, {Name: "gpus.capacity", Number: 8 * nodes}, {Name: metrics.UndoneJobs}, {Name: metrics.UndoneWork},
			{Name: metrics.WorkDelay, Number: delay}, {Name: metrics.JobDelay, Number: delay},
		}
	}
	return s
}

func axisOn(path string, values ...string) Axis {
	a := Axis{Name: path[strings.LastIndex(path, ".")+1:], Paths: []string{path}, Values: values}
	for _, value := range values {
		if number, err := strconv.ParseFloat(value, 64); err == nil {
			a.Numbers = append(a.Numbers, number)
		}
	}
	return a
}

const uplinks = "fabric.levels.rack.oversubscription"

// verdictsOf leaves out the quoted setups, which know their place in one sweep.
func verdictsOf(s *Sweep) []Verdict {
	verdicts := s.Review(s.AllCells()).verdicts
	for i := range verdicts {
		verdicts[i].quoted = nil
	}
	return verdicts
}

func shuffled[T any](random *rand.Rand, all []T) []T {
	return lists.Map(random.Perm(len(all)), func(i int) T { return all[i] })
}

func TestVerdictsIgnoreTheOrderAndRejectNoEqualOfAWinner(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	all := []Axis{
		axisOn("policy", "per-pod", "gang", "gang-topology"), axisOn("ties", "first", "random"), axisOn(uplinks, "2", "4", "8"),
		axisOn("fabric.profile", "a", "b", "c"), axisOn("nodes", "8", "12", "16"), axisOn("scale.demand", "1", "2"),
	}
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		drawn := map[string]float64{}
		hours := func(values map[string]string) float64 {
			key := fmt.Sprint(values)
			drawn[key] = cmp.Or(drawn[key], []float64{1, 1.05, 2}[random.IntN(3)])
			return drawn[key]
		}
		axes := shuffled(random, all)[:1+random.IntN(3)]
		reordered := lists.Map(shuffled(random, axes), func(a Axis) Axis { return axisOn(a.Paths[0], shuffled(random, a.Values)...) })

		verdicts := verdictsOf(madeUpSweep(axes, hours))
		if other := verdictsOf(madeUpSweep(reordered, hours)); len(verdicts) != len(axes) || !reflect.DeepEqual(verdicts, other) {
			t.Fatalf("seed %d:\n%+v\n%+v", seed, verdicts, other)
		}
		for _, v := range verdicts {
			// The values of a choice are equal only if they are so at every size, demand and network.
			delaysOf := func(r ValueResult) string {
				if v.Role != ChoiceRole {
					return fmt.Sprint(*r.WorkDelaySeconds)
				}
				return fmt.Sprint(atEachPoint(axes, v, r.Value, hours))
			}
			for _, equal := range lists.GroupBy(v.Values, delaysOf) {
				if len(lists.GroupBy(equal, func(r ValueResult) bool { return slices.Contains(v.Best, r.Value) })) > 1 {
					t.Errorf("seed %d: %+v parts equal values", seed, v)
				}
			}
		}
	}
}

// atEachPoint returns the delays of one value of a verdict, with the other settings as that holds them.
func atEachPoint(axes []Axis, v Verdict, value string, hours func(map[string]string) float64) (delays []float64) {
	held := lists.Map(axes, func(a Axis) Axis {
		switch {
		case a.Name == v.Axis:
			return axisOn(a.Paths[0], value)
		case a.RoleOrDefault() != ChoiceRole:
			return a
		}
		return axisOn(a.Paths[0], v.At[a.Name])
	})
	for _, c := range madeUpSweep(held, hours).Cells {
		delay, _ := c.Metrics.Get(metrics.WorkDelay)
		delays = append(delays, delay)
	}
	return delays
}

func TestASlowerNetworkNeverWins(t *testing.T) {
	for want, hours := range map[string]map[string]float64{"4": {"2": 2, "4": 1, "8": 5}, "2": {"2": 2, "4": 5, "8": 2}} {
		s := madeUpSweep([]Axis{axisOn(uplinks, "8", "4", "2")}, func(v map[string]string) float64 { return hours[v["oversubscription"]] })
		if got := verdictsOf(s)[0].Chosen; got != want {
			t.Errorf("with the delays %v: chosen = %q, want %q", hours, got, want)
		}
	}
}

// reservationsOnUplinks joins those of the verdict on that axis.
func reservationsOnUplinks(s *Sweep) string {
	verdicts := verdictsOf(s)
	onUplinks := verdicts[slices.IndexFunc(verdicts, func(v Verdict) bool { return v.Axis == "oversubscription" })]
	return strings.Join(answer.Texts(answer.Only(onUplinks.words.Sentences, answer.Reservation)), " ")
}

func TestANetworkThatIsEnoughAtOneSizeOnlySaysSo(t *testing.T) {
	for onLarger, want := range map[float64]bool{1: false, 5: true} {
		hours := map[string]float64{"8 2": 16, "8 8": 16, "16 2": 1, "16 8": onLarger}
		axes := []Axis{axisOn("nodes", "8", "16"), axisOn(uplinks, "2", "8")}
		s := madeUpSweep(axes, func(v map[string]string) float64 { return hours[v["nodes"]+" "+v["oversubscription"]] })
		if got := reservationsOnUplinks(s); strings.Contains(got, "16 nodes") != want {
			t.Errorf("with a delay of %gh on 16 nodes: reservations = %q", onLarger, got)
		}
	}
}

func TestATieKeepsTodaysValue(t *testing.T) {
	s := madeUpSweep([]Axis{axisOn("ties", "first", "random")}, func(v map[string]string) float64 { return 100 + float64(len(v["ties"])) })
	s.Today = &Today{At: []int{1}}
	if v := verdictsOf(s)[0]; v.Chosen != "random" || len(v.Best) != 2 {
		t.Errorf("%+v", v)
	}
}

func TestMoreDemandNeedsTheSizeThatKeepsTheDelay(t *testing.T) {
	hours := map[string]float64{"8 1": 5, "8 2": 20, "12 2": 6, "16 2": 4, "8 3": 50, "12 3": 4, "16 3": 9}
	axes := []Axis{axisOn("nodes", "8", "12", "16"), axisOn("scale.demand", "1", "2", "3")}
	s := madeUpSweep(axes, func(v map[string]string) float64 { return hours[v["nodes"]+" "+v["demand"]] })
	wantInBrief(t, verdictsOf(s)[1].Sentence, "To keep the work delay of 5.0h on 8 nodes, twice the demand needs 13 to 16 nodes.", "3 times the demand needs over 16 nodes.")
}

func TestADelayToKeepNamesADemandThatIsNotTodays(t *testing.T) {
	axes := []Axis{axisOn("nodes", "8", "12"), axisOn("scale.demand", "2", "3")}
	s := madeUpSweep(axes, func(map[string]string) float64 { return 5 })
	wantInBrief(t, verdictsOf(s)[1].Sentence, "keep the work delay of 5.0h on 8 nodes at twice the demand")
}

func TestATimeoutNeedsTheStartUpTime(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [gang], %s
  waitForPodsReady: {timeout: 1m, requeuingStrategy: {backoffLimitCount: 2}}, workload: {jobs: [{id: j, gpus: 16, duration: 1h}]}}`
	for timing, want := range map[string]string{
		"":                                "",
		"timing: kubernetes,":             "",
		"timing: {start: {initMax: 1m}},": "",
		"timing: {start: {median: 5m, p99: 6m}},": "30m",
	} {
		v := verdictsOf(storedSweep(t, fmt.Sprintf(site, timing), "waitForPodsReady.timeout=1m,30m"))[0]
		if v.Chosen != want || strings.Contains(v.Sentence, "timing.start") != (want == "") {
			t.Errorf("%s: %+v", timing, v)
		}
	}

	whole := verdictsOf(storedSweep(t, fmt.Sprintf(site, ""), "waitForPodsReady={timeout: 1m},{timeout: 30m}"))[0]
	if !strings.Contains(whole.Sentence, "timing.start") {
		t.Errorf("with the whole setting as the axis: %+v", whole)
	}

	stated := fmt.Sprintf(site, "timing: {start: {median: 5m, p99: 6m}},")
	if v := verdictsOf(storedSweep(t, stated, "timing.start.median=1s,5m", "waitForPodsReady.timeout=1m,30m"))[1]; v.Chosen != "" {
		t.Errorf("with two start-up times: %+v", v)
	}
}

func TestANetworkThatIsEnoughWithOneSettingOnlySaysSo(t *testing.T) {
	hours := map[string]float64{"true 2": 1, "true 8": 1, "false 2": 3, "false 8": 9}
	axes := []Axis{axisOn("packing", "true", "false"), axisOn(uplinks, "2", "8")}
	s := madeUpSweep(axes, func(v map[string]string) float64 { return hours[v["packing"]+" "+v["oversubscription"]] })
	wantInBrief(t, reservationsOnUplinks(s), "no packing", "2:1 uplinks")
}
