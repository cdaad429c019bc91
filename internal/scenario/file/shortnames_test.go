package file

import "testing"

func TestSpellOut(t *testing.T) {
	for typed, want := range map[string]string{
		"demand=1,1.5":          "scale.demand=1,1.5",
		"demand=1×,1.5x":        "scale.demand=1,1.5",
		"demand.llm=2":          "scale.tenantDemand.llm=2",
		"demand.root.llm=2":     "scale.tenantDemand[root.llm]=2",
		"quota.llm=48..64:8":    "queues[llm].quota.gpu=48..64:8",
		"quota.1=8":             `queues["1"].quota.gpu=8`,
		"scheduler=kueue":       "policy=kueue",
		"uplinks=1:1,16:1":      "uplinks=1,16",
		"uplinks=1:1..8:1":      "uplinks=1..8",
		"uplinks=1..8:1":        "uplinks=1..8:1",
		"uplinks=1:10":          "uplinks=1:10",
		"oversubscription=4":    "uplinks=4",
		"nodes=2x8":             "nodes=2x8",
		"slurm.scheduler=plain": "slurm.scheduler=plain",
		"=1":                    "=1",

		"fabric.levels.zone.oversubscription=2:1": "fabric.levels.zone.oversubscription=2",
	} {
		if got := SpellOut(typed); got != want {
			t.Errorf("SpellOut(%q) = %q, want %q", typed, got, want)
		}
	}
}

func TestThePathOfAShortNameLeadsBackToIt(t *testing.T) {
	for i, short := range ShortNames {
		if got, _ := shortNameOf(PathOf(short.Name)); got != &ShortNames[i] {
			t.Errorf("the path of %s leads to %+v", short.Name, got)
		}
	}

	for path, want := range map[string]string{`queues["1"].quota.gpu`: "1", "queues[1].quota.gpu": "", "scale.tenantDemand[a.b]": "a.b"} {
		if _, got := shortNameOf(path); got != want {
			t.Errorf("%s names the group %q, want %q", path, got, want)
		}
	}
}
