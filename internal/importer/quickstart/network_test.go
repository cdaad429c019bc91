package quickstart

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
)

// gangsOn generates the scenario of a short log of gangs. Each of sets is the value of a --set.
func gangsOn(t *testing.T, nodes string, sets ...string) *Start {
	t.Helper()
	dir := t.TempDir()
	log := "id,submit_seconds,duration_seconds,gpus\n"
	for i := range 12 {
		log += fmt.Sprintf("j%d,%d,%d,%d\n", i, 600*i, 3000+i%7*600, 8+i%2*8)
	}
	path := filepath.Join(dir, "jobs.csv")
	check(t, os.WriteFile(path, []byte(log), 0o666))

	c := &Changes{AreWhatIfs: true}
	c.SetTrace([]string{path}, dir)
	c.SetNodes(nodes, dir)
	c.list = append(c.list, overrides(t, sets...)...)
	s, err := New(c, dir, nil)
	check(t, err)
	return s
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func overrides(t *testing.T, sets ...string) (list []file.Override) {
	t.Helper()
	for _, set := range sets {
		path, value, _ := strings.Cut(set, "=")
		o, err := file.Set("--set", path, value)
		check(t, err)
		list = append(list, o)
	}
	return list
}

// saved returns the scenario as a later command reads it, after an edit of its text.
func saved(t *testing.T, s *Start, edit *strings.Replacer) *file.File {
	t.Helper()
	f, err := s.File()
	check(t, err)
	text, err := f.Source()
	check(t, err)
	f, err = file.Parse("scenario.yaml", []byte(edit.Replace(string(text))))
	check(t, err)
	return f
}

var unedited = strings.NewReplacer()

func nodeFile(t *testing.T, table string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "nodes.csv")
	check(t, os.WriteFile(path, []byte(table), 0o666))
	return path
}

func TestTheRacksOfALogGetOneRatio(t *testing.T) {
	onlyRacks := nodeFile(t, "name,gpus,rack\na,8,r0\nb,8,r1\n")
	withBlocks := nodeFile(t, "name,gpus,block,rack\na,8,b0,r0\nb,8,b1,r1\n")
	for _, c := range []struct {
		nodes, sets    string
		racks, highest float64
		isGuessed      bool
		flows          int
	}{
		{"2x4x8", "", 1, 1, true, 16},
		{"2x4x8", "fabric=meta-24k", 1, 1, true, 0},
		{"2x384x8", "fabric=meta-24k", 7, 7, true, 0},
		{"2x4x8", "fabric=meta-24k; fabric.levels.rack.oversubscription=7", 7, 7, false, 0},
		{"2x4x8", "fabric={profile: hpn7, nics: 4}", 1, 1, true, 0},
		{"2x4x8", "fabric=h100-ndr", 1, 1, true, 0},
		{"2x4x8", "fabric=h100-roce", 1, 1, true, 16},
		{"2x4x8", "fabric=h100-roce; uplinks=2", 2, 2, false, 16},
		{"2x4x8", "fabric.profile=meta-24k", 1, 1, true, 0},
		{"2x4x8", "fabric.profile=h100-ndr", 1, 1, true, 0},
		{"2x4x8", "fabric.nicGBps=12.5", 1, 1, true, 16},
		{"2x4x8", "fabric.flows=64", 1, 1, true, 64},
		{"2x4x8", "fabric.flows=0", 1, 1, true, 0},
		{"2x4x8", "fabric.flows=null", 1, 1, true, 0},
		{"2x4x8", "fabric.contention=flow", 1, 1, true, 0},
		{"2x4x8", "fabric.levels.rack.latency=1ms", 1, 1, true, 16},
		{"2x4x8", "fabric.levels.rack={efficiency: 0.6}", 1, 1, true, 16},
		{"2x4x8", "fabric=meta-24k; fabric.levels.rack.efficiency=0.6", 1, 1, true, 0},
		{"2x4x8", "fabric.levels.rack.oversubscription=4", 4, 4, false, 0},
		{"2x4x8", "uplinks=1", 1, 1, false, 0},
		{"2x4x8", "uplinks=4; fabric.flows=16", 4, 4, false, 16},
		{"2x4x8", "fabric=meta-24k; fabric.levels.rack.oversubscription=2", 2, 2, false, 0},
		{"2x4x8", "fabric=meta-24k; fabric.levels.rack.oversubscription=2; scale.cluster=2", 2, 2, false, 0},
		{"2x4x8", "fabric.levels=null", 1, 1, false, 0},
		{"2x4x8", "fabric=meta-24k; cluster.synthetic.zones=2", 1, 7, false, 0},
		{"8x8", "", 0, 1, false, 0},
		{"8x8", "fabric=meta-24k", 0, 1, false, 0},
		{onlyRacks, "fabric=meta-24k", 1, 1, true, 0},
		{withBlocks, "", 1, 1, true, 16},
		{withBlocks, "fabric=meta-24k", 1, 7, false, 0},
		{withBlocks, "fabric.profile=meta-24k", 1, 7, false, 0},
	} {
		s := gangsOn(t, c.nodes, splitSets(c.sets)...)
		if s.Racks.Oversubscription != c.racks || s.Oversubscription != c.highest || s.Racks.IsGuessed != c.isGuessed || s.Flows != c.flows {
			t.Errorf("%+v: %+v, at most %v:1, and %d flows", c, s.Racks, s.Oversubscription, s.Flows)
		}
		if isListed := assumes(s.Scenario, fmt.Sprintf("uplinks at %v:1", c.racks)); isListed != c.isGuessed {
			t.Errorf("%+v: %q", c, s.Assumptions.Strings())
		}
	}
}

func splitSets(sets string) []string {
	if sets == "" {
		return nil
	}
	return strings.Split(sets, "; ")
}

func assumes(s *scenario.Scenario, words string) bool {
	return strings.Contains(strings.Join(s.Assumptions.Strings(), "\n"), words)
}

func TestTheRacksOfNVL72AreNVLinkDomains(t *testing.T) {
	table := func(rows string) string { return nodeFile(t, "name,gpus,gpuModel,rack\n"+rows+"\n") }
	for _, c := range []struct {
		nodes, sets string
		hosts       int
		hasCaveat   bool
	}{
		{"4x18x4", "fabric=gb200-nvl72", 18, false},
		{"4x18x4", "fabric.profile=gb200-nvl72", 18, false},
		{"4x18x4", "cluster.synthetic.gpuModel=gb200", 18, false},
		{"2x9x4", "fabric=gb200-nvl72", 9, false},
		{"36x4", "fabric=gb200-nvl72", 18, false},
		{"2x20x4", "fabric=gb200-nvl72", 0, true},
		{"4x18x4", "fabric=gb200-nvl72; cluster.synthetic.nvlinkHosts=9", 0, false},
		{"4x18x4", "fabric=gb200-nvl72; cluster.synthetic.nvlinkHosts=null", 0, true},
		{"4x18x4", "fabric=b200-400g", 0, false},
		{table("a[1-18],4,gb200,a\nb[1-17],4,gb200,b\nhead,0,,b"), "", 18, false},
		{table("a[1-36],4,gb200,a"), "", 18, false},
		{table("a[1-18],4,gb200,a\nb[1-20],4,gb200,b"), "", 0, true},
		{table("a[1-18],4,gb200,a"), "cluster.nvlinkHosts=9", 0, false},
		{table("a[1-18],4,gb200,a"), "cluster.nvlinkHosts=null", 0, true},
		{table("a[1-18],8,h100,a\nb[1-18],8,h100,b"), "", 0, false},
		{table("a[1-18],8,b200,a\nb[1-18],8,b200,b"), "", 0, false},
		{nodeFile(t, "name,gpus,gpuModel\na[1-18],4,gb200\n"), "", 0, true},
		{nodeFile(t, "name,gpus,gpuModel,zone\na[1-18],4,gb200,a\n"), "", 0, true},
		{nodeFile(t, "name,gpus,gpuModel,rack,nvlinkDomain\na[1-9],4,gb200,a,x\nb[1-9],4,gb200,a,y\n"), "", 0, false},
	} {
		s := gangsOn(t, c.nodes, splitSets(c.sets)...)
		hosts := scenario.GuessedDomainHosts(s.file)
		isListed := s.Assumptions.Has("generated-nvlink-domains")
		if hosts != c.hosts || isListed != (hosts > 0) || s.Assumptions.Has("no-nvlink-domains") != c.hasCaveat {
			t.Errorf("%+v: %d hosts, %q", c, hosts, s.Assumptions.Strings())
		}
	}
}

func TestOnlyTheRackScaleNodesOfATableShareNVLink(t *testing.T) {
	s := gangsOn(t, nodeFile(t, "name,gpus,gpuModel,rack\na[1-3],4,gb200,a\nb[1-2],4,gb200,b\nc[1-2],4,h100,c\n"))
	var domains []string
	for i := range s.Config.Cluster.Nodes {
		domains = append(domains, topology.NVLinkDomain(&s.Config.Cluster.Nodes[i]))
	}
	if want := []string{"nvlink-0", "nvlink-0", "nvlink-0", "nvlink-1", "nvlink-1", "", ""}; !slices.Equal(domains, want) {
		t.Errorf("domains = %q, want %q", domains, want)
	}
}

// computeTimes returns those of the training models of the jobs.
func computeTimes(s *scenario.Scenario) (times []int64) {
	for j := range s.Config.NumJobs() {
		times = append(times, s.Config.Job(j).Model.Compute)
	}
	return times
}

func TestUnnamedNodesComputeAsTheGPUOfTheFabric(t *testing.T) {
	for _, c := range []struct{ sets, sameAs, guess string }{
		{"fabric=a100-hdr", "cluster.synthetic.gpuModel=a100", "a100"},
		{"fabric.profile=b200-400g", "cluster.synthetic.gpuModel=b200", "b200"},
		{"fabric=a100-hdr; cluster.synthetic.gpuModel=h100", "cluster.synthetic.gpuModel=h100", ""},
		{"fabric=a100-hdr; workload.computeOn=null", "", ""},
		{"fabric=a3-mega", "", ""},
	} {
		s := gangsOn(t, "2x4x8", splitSets(c.sets)...)
		got, want := computeTimes(s.Scenario), computeTimes(gangsOn(t, "2x4x8", splitSets(c.sameAs)...).Scenario)
		if !slices.Equal(got, want) {
			t.Errorf("%s: compute times = %v, want %v", c.sets, got, want)
		}
		if guess, _ := saved(t, s, unedited).GuessOf(file.ComputeField); guess.Value != c.guess {
			t.Errorf("%s: guess = %q, want %q", c.sets, guess.Value, c.guess)
		}
	}
}

func TestAVariedFabricKeepsTheGPUs(t *testing.T) {
	s := gangsOn(t, "2x4x8")
	varied, err := s.file.With(scenario.WithGuessedNetwork(s.file, overrides(t, "fabric=a100-hdr"), s.dir)...)
	check(t, err)
	if gpu := varied.Workload.ComputeOn; gpu != "" {
		t.Errorf("computeOn = %q, want none", gpu)
	}
}

func TestAGPUWithoutAProfileOrASpeedIsNamed(t *testing.T) {
	for _, c := range []struct {
		sets, withoutFabric string
		isUnknown           bool
	}{
		{"", "", false},
		{"cluster.synthetic.gpuModel=NVIDIA-H100-80GB-HBM3", "", false},
		{"cluster.synthetic.gpuModel=a10", "a10", false},
		{"cluster.synthetic.gpuModel=a10; fabric=legacy-25g", "", false},
		{"cluster.synthetic.gpuModel=a40", "a40", true},
		{"cluster.synthetic.gpuModel=a40; fabric=a100-hdr", "", true},
	} {
		s := gangsOn(t, "2x4x8", splitSets(c.sets)...)
		if got := s.GPUWithoutFabric(); got != c.withoutFabric || s.Assumptions.Has(workload.UnknownGPU) != c.isUnknown {
			t.Errorf("%+v: GPU without a fabric = %q, assumptions = %q", c, got, s.Assumptions.Strings())
		}
	}
}

func TestStatingThePrintedRatioChangesNoDigest(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for _, profile := range fabric.Names() {
		for _, field := range []string{"fabric", "fabric.profile"} {
			nodes := fmt.Sprintf("%dx%dx%d", 2+random.IntN(3), 2+random.IntN(4), 4<<random.IntN(2))
			named := field + "=" + profile
			guessed := gangsOn(t, nodes, named)
			digestAt := func(ratio float64) any {
				stated := gangsOn(t, nodes, named, fmt.Sprint(guessed.Racks.Field(), "=", ratio))
				return simulate(t, stated.Scenario, "per-pod").Digest
			}

			digest := simulate(t, guessed.Scenario, "per-pod").Digest
			if digestAt(guessed.Oversubscription) != digest {
				t.Errorf("%s on %s does not simulate %v:1", named, nodes, guessed.Oversubscription)
			}
			// The policy of the log takes the logged times on any network, and per-pod places its jobs otherwise.
			if digestAt(1000) == digest {
				t.Errorf("%s on %s: the ratio does not reach the digest", named, nodes)
			}
		}
	}
}

func TestASavedGuessHoldsUntilTheUserReplacesIt(t *testing.T) {
	s := gangsOn(t, "2x4x8")
	for _, c := range []struct {
		edit                   *strings.Replacer
		sets                   string
		isGuessed, isUnfounded bool
		flows                  int
	}{
		{unedited, "", true, true, 16},
		{unedited, "fabric.levels.rack.efficiency=0.6", true, true, 16},
		{unedited, "fabric.levels.rack.oversubscription=1", false, false, 0},
		{unedited, "fabric.levels.rack={oversubscription: 4}", false, false, 0},
		{unedited, "fabric.levels.rack.oversubscription=4; fabric.flows=16", false, false, 16},
		{unedited, "fabric.profile=h100-ndr", true, false, 0},
		{unedited, "fabric.contention=flow", true, false, 0},
		{unedited, "fabric.flows=16", true, false, 16},
		{strings.NewReplacer("oversubscription: 1", "oversubscription: 8"), "", false, true, 16},
		{strings.NewReplacer("flows: 16", "flows: 64"), "", true, false, 64},
	} {
		f, err := saved(t, s, c.edit).With(overrides(t, splitSets(c.sets)...)...)
		check(t, err)
		got, err := scenario.Resolve(f, s.dir)
		check(t, err)
		if got.Racks.IsGuessed != c.isGuessed || got.Racks.IsUnfounded != c.isUnfounded || got.Flows != c.flows {
			t.Errorf("%+v: %+v, and %d flows", c, got.Racks, got.Flows)
		}
		if assumes(got, "1:1") != c.isGuessed || assumes(got, "fabric.flows") != c.isUnfounded {
			t.Errorf("%+v: assumptions = %q", c, got.Assumptions.Strings())
		}

		field, value := got.Racks.WithoutGuess()
		f, err = f.With(overrides(t, field+"="+value)...)
		check(t, err)
		bare, err := scenario.Resolve(f, s.dir)
		check(t, err)
		if c.isUnfounded && (bare.Flows != 0 || bare.Oversubscription != got.Oversubscription) {
			t.Errorf("%+v: without the guess there are %d flows at %v:1", c, bare.Flows, bare.Oversubscription)
		}
	}
}

func TestAVariedProfileFollowsTheSameRule(t *testing.T) {
	const stated = "fabric.levels.rack.oversubscription="
	for _, c := range []struct {
		sets, varied string
		ratio        float64
		hosts        int
	}{
		{"", "fabric=meta-24k", 1, 0},
		{"", "fabric=h100-ndr", 1, 0},
		{"", "fabric.profile=meta-24k", 1, 0},
		{"", "fabric=gb200-nvl72", 1, 18},
		{"", "fabric.profile=gb200-nvl72", 1, 18},
		{"", stated + "3; fabric=meta-24k", 3, 0},
		{stated + "4", "fabric=meta-24k", 4, 0},
		{"fabric=gb200-nvl72", "fabric=hpn7", 1, 0},
		{"fabric=gb200-nvl72", "cluster.synthetic.hosts=9", 1, 9},
	} {
		s := gangsOn(t, "2x18x4", splitSets(c.sets)...)
		for _, base := range []*file.File{s.file, saved(t, s, unedited)} {
			f, err := base.Vary(scenario.WithGuessedNetwork(base, overrides(t, splitSets(c.varied)...), s.dir)...)
			check(t, err)
			got, err := scenario.Resolve(f, s.dir)
			check(t, err)
			if got.Oversubscription != c.ratio || f.Cluster.Synthetic.NVLinkHosts != c.hosts || got.Flows != 0 {
				t.Errorf("%+v: %v:1, %d flows, and domains of %d hosts", c, got.Oversubscription, got.Flows, f.Cluster.Synthetic.NVLinkHosts)
			}
			namesProfile := c.sets == "" && strings.HasPrefix(c.varied, "fabric=")
			if namesProfile && !assumes(got, fmt.Sprintf("uplinks at %v:1", c.ratio)) {
				t.Errorf("%+v: %q", c, got.Assumptions.Strings())
			}
		}
	}
}

func TestAScenarioThatNoCommandMadeOfALogIsVariedAsWritten(t *testing.T) {
	s := gangsOn(t, "2x4x8", "workload.logged={}")
	given := overrides(t, "fabric=meta-24k")
	if got := scenario.WithGuessedNetwork(s.file, given, s.dir); !slices.Equal(got, given) {
		t.Errorf("%v", got)
	}
}

func TestTheGuessedRatioOfAnEarlierReleaseIsUnfounded(t *testing.T) {
	s := gangsOn(t, "2x4x8", "fabric=meta-24k")
	f, err := s.file.With(scenario.FormerNetworks(s.file)[0]...)
	check(t, err)
	former, err := scenario.Resolve(f, s.dir)
	check(t, err)
	if s.Racks.IsUnfounded || !former.Racks.IsUnfounded {
		t.Errorf("the racks are %+v and were %+v, want only the former guess to be unfounded", s.Racks, former.Racks)
	}
}

func TestAClusterOfSeveralPodsIsWarnedOfTheirRatio(t *testing.T) {
	for _, c := range []struct {
		nodes, sets string
		want        bool
	}{
		{"100x4x8", "fabric=meta-24k", true},
		{"96x4x8", "fabric=meta-24k", false},
		{"100x4x8", "fabric=h100-ndr", false},
		{"100x4x8", "fabric=meta-24k; fabric.levels.rack.oversubscription=1", false},
		{"100x4x8", "fabric=meta-24k; cluster.synthetic.zones=2", false},
	} {
		if warnings := gangsOn(t, c.nodes, splitSets(c.sets)...).Warnings; warnings.Has("lacking-pods") != c.want {
			t.Errorf("%+v: warnings = %q", c, warnings.Strings())
		}
	}
}

func TestTheInstanceTypeChoosesTheProfileWithItsOwnUplinks(t *testing.T) {
	nodes := func(first, second string) string {
		const node = "{name: %s, gpus: 8, gpuModel: a100, path: [%[1]s], labels: {node.kubernetes.io/instance-type: %s}}"
		return fmt.Sprintf("cluster={levels: [rack, host], nodes: [%s, %s]}", fmt.Sprintf(node, "a", first), fmt.Sprintf(node, "b", second))
	}
	const p4d = "p4d.24xlarge"
	for name, c := range map[string]struct {
		sets    []string
		profile string
		flows   int
		doubted string // the GPU that may have another network
	}{
		"a known type":    {[]string{nodes(p4d, p4d)}, "aws-p4d", 0, ""},
		"an unknown type": {[]string{nodes("own", "own")}, "a100-hdr", 16, "a100"},
		"several types":   {[]string{nodes("own", p4d)}, "a100-hdr", 16, "a100"},
		"a named profile": {[]string{nodes(p4d, p4d), "fabric=hpn7"}, "hpn7", 0, ""},
	} {
		s := gangsOn(t, "2x1x8", c.sets...)
		if got := s.Parsed().Fabric.Profile; got != c.profile || s.Oversubscription != 1 || s.Flows != c.flows {
			t.Errorf("%s: the fabric is %s at %g:1 with %d flows, want %s at 1:1 with %d", name, got, s.Oversubscription, s.Flows, c.profile, c.flows)
		}
		if got := s.GPUWithoutFabric(); got != c.doubted {
			t.Errorf("%s: the GPU without a fabric is %q, want %q", name, got, c.doubted)
		}
	}
}

func TestTheShardsOfEarlierReleasesHadNarrowerUplinksAndNoFlows(t *testing.T) {
	for sets, want := range map[string][]float64{"": {4, 1}, "fabric=meta-24k": {4, 7}, "uplinks=2": nil} {
		var ratios []float64
		f := gangsOn(t, "2x4x8", splitSets(sets)...).file
		for _, network := range scenario.FormerNetworks(f) {
			former, err := f.With(network...)
			check(t, err)
			ratios = append(ratios, former.Fabric.Levels["rack"].Oversubscription)
			if former.Fabric.Flows != nil {
				t.Errorf("%q: a former network has %d flows, want none", sets, *former.Fabric.Flows)
			}
		}
		if !slices.Equal(ratios, want) {
			t.Errorf("%q: the former ratios are %v, want %v", sets, ratios, want)
		}
	}
}
