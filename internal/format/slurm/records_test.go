package slurm

import (
	"slices"
	"strings"
	"testing"
)

const shownNode = `NodeName=secret1 Arch=x86_64
   CPUAlloc=1 CPUTot=32
   Gres=gpu:4
   OS=Linux 6.1.0-secret #1 SMP
   RealMemory=256000 AllocMem=10240
   State=MIXED+DRAIN Weight=7 Owner=secret(1000)
   Partitions=secret
   AllocTRES=cpu=1,gres/gpu=4
   Reason=secret #12: count=3 [secret@2026-03-02T08:00:00]
          secret=1
   Comment=secret state=secret
secret=2
`

func TestBothFormsOfANodeAreReadWhole(t *testing.T) {
	for _, original := range []string{shownNode, strings.ReplaceAll(shownNode, "\n  ", "")} {
		anonymous, err := new(Anonymizer).File("n", []byte(original), false)
		if err != nil || strings.Contains(string(anonymous), "secret") {
			t.Errorf("got %v, and names in:\n%s", err, anonymous)
		}

		for text, reason := range map[string]string{original: "secret #12: count=3", string(anonymous): ""} {
			var rules Rules
			rules.readSettings("n", text)
			records, _ := parseRecords("n", text)
			for _, r := range []record{records[0], rules.Nodes[0].record} {
				got := []string{r.get("realmemory"), r.get("state"), r.get("weight"), r.get("alloctres"), r.get("reason"), r.get("count")}
				if want := []string{"256000", "MIXED+DRAIN", "7", "cpu=1,gres/gpu=4", reason, ""}; !slices.Equal(got, want) {
					t.Errorf("got %q, want %q in:\n%s", got, want, text)
				}
			}
		}
	}
}

func TestOnlyAnUnknownStateGetsItsNotice(t *testing.T) {
	for state, want := range map[string]int{"IDLE+CLOUD+POWERED_DOWN": 0, "mix-": 0, "IDLE+ASLEEP": 1} {
		c := Cluster{Nodes: []Node{{Name: "a", state: state}}}
		if err := c.Finish(0); err != nil || len(c.Notes.Only("unknown-node-state")) != want {
			t.Errorf("%s: notes %v and error %v, want %d on its state", state, c.Notes, err, want)
		}
	}
}

func TestSinfoIsKnownWithoutItsHeader(t *testing.T) {
	for text, want := range map[string]bool{"g1|32|256000|gpu:4|mixed\n": true, "gpu* up infinite 3 idle~ g[1-3]\n": true, "g1 gpu:a100:4": true,
		"state: idle\n": false, "id,state\n1,down\n": false, "": false} {
		if got := IsSinfoWithoutHeader([]byte(text)); got != want {
			t.Errorf("%q: got %t, want %t", text, got, want)
		}
	}
}
