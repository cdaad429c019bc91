package obstacle

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
)

// searchOf takes nodes of 8 GPUs as RACK:JOBS. Each letter of JOBS is a pod of 2 GPUs, and ! closes the node.
// The job x needs pods of 6 GPUs.
func searchOf(pods int64, nodes string) *Search {
	s := &Search{Job: "x", Levels: []string{"rack", "host"}, Needs: []Need{{pods, topology.Resources{topology.GPU: 6}}}}
	for i, spec := range strings.Fields(nodes) {
		rack, jobs, _ := strings.Cut(spec, ":")
		name := fmt.Sprint("n", i)
		n := &Node{Name: name, Path: []string{rack, name}, Suits: []bool{true}, Whole: topology.Resources{topology.GPU: 8}}
		if jobs != "!" {
			n.InService = n.Whole
			n.Pods = lists.Map([]rune(jobs), func(job rune) Pod { return Pod{string(job), topology.Resources{topology.GPU: 2}} })
		}
		s.Nodes = append(s.Nodes, n)
	}
	return s
}

func TestTheClosestDomain(t *testing.T) {
	for name, c := range map[string]struct {
		pods  int64
		nodes string
		want  Domain
	}{
		"most pods fit":                {2, "A:aa A:bb B: B:cc", Domain{Name: "B", Fits: 1, Occupants: []string{"c"}}},
		"a job that leaves room stays": {2, "A:a A:bbc", Domain{Name: "A", Fits: 1, Occupants: []string{"b"}}},
		"a small rack is no candidate": {2, "A: B:aa B:aa", Domain{Name: "B", Occupants: []string{"a"}}},
		"all are too small":            {3, "A: B:aa B:aa", Domain{Name: "B", Fits: 2, IsTooSmall: true}},
		"a closed node may come back":  {2, "A: A:!", Domain{Name: "A", Fits: 1, NeedsNodes: []string{"n1"}}},
		"a job stays with its pods":    {1, "A: B:xxx B:aa", Domain{Name: "B", IsOwn: true, Occupants: []string{"a"}}},
	} {
		s := searchOf(c.pods, c.nodes)
		c.want.Level, c.want.Needs, c.want.Search = "rack", c.pods, s
		if got := s.Closest(0); fmt.Sprint(got) != fmt.Sprint(&c.want) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestNoDomainIsNamedUnlessTheTopologyHoldsTheJob(t *testing.T) {
	unsuited := searchOf(1, "A:")
	unsuited.Nodes[0].Suits[0] = false
	for name, s := range map[string]*Search{"a rack has room": searchOf(2, "A:aa A: B:b B:"), "no node suits": unsuited} {
		if got := s.Closest(0); got != nil {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestADomainIsTooSmallOnlyIfNoOrderOfPodsFits(t *testing.T) {
	pods := func(count, gpus int64) Need { return Need{count, topology.Resources{topology.GPU: gpus}} }
	for name, c := range map[string]struct {
		needs      []Need
		isTooSmall bool
	}{
		"each node could take 4, 2 and 2, or 3, 3 and 2": {[]Need{pods(1, 4), pods(2, 3), pods(3, 2)}, false},
		"the sum is too large":                           {[]Need{pods(1, 8), pods(2, 8)}, true},
		"equal pods lack nodes":                          {[]Need{pods(3, 5), pods(1, 1)}, true},
	} {
		s := searchOf(0, "A: A:aa")
		s.Needs = c.needs
		for _, n := range s.Nodes {
			n.Suits = slices.Repeat([]bool{true}, len(c.needs))
		}
		if got := s.Closest(0); got.IsTooSmall != c.isTooSmall {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestASmallDomainNamesTheNodesThatExcludeTheJob(t *testing.T) {
	s := searchOf(2, "A: A:")
	s.Nodes[1].Suits[0] = false
	if got := s.Closest(0).template(); !strings.HasSuffix(got, "can hold 1. Taints or labels keep it off n1 in that rack") {
		t.Error(got)
	}
}
