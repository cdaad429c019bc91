package advise

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/study/launch"
	"github.com/gangplan/gangplan/topology"
)

const inVolcanoConfig = "# In volcano-scheduler.conf of the ConfigMap volcano-scheduler-configmap,"

// hasPlugin reports whether the tiers list one of the plugins that the default tiers have.
func (s *setup) hasPlugin(name string) bool {
	tiers := s.param("tiers")
	return tiers == "" || regexp.MustCompile(`(^|[,;\s])`+name+`($|[,;(\s])`).MatchString(tiers)
}

// lastTier returns the index of the last tier. The default tiers are two.
func (s *setup) lastTier() int {
	if s.param("tiers") == "" {
		return 1
	}
	return strings.Count(s.param("tiers"), ";")
}

// queueEntries returns the entries of the policy's parameter queues, which the scenario has validated.
func (s *setup) queueEntries() []*clauses.Clause {
	entries, _ := clauses.Parse(s.param("queues"))
	return entries
}

// derivesQueue reports whether the policy derives a queue from its quota. An entry's name may be a path.
func (s *setup) derivesQueue(name string) bool {
	return !slices.ContainsFunc(s.queueEntries(), func(c *clauses.Clause) bool {
		names := c.Name == name || strings.HasSuffix(c.Name, "."+name)
		return names && c.Text(clauses.FromQuota) != "true"
	})
}

var binpackWeight = regexp.MustCompile(`binpack\.weight=(\d+)`)

func packWithVolcano(s *setup) *edit {
	e := packed(s)
	if e == nil {
		return nil
	}
	params, _ := s.policy().Declaration.Packed(s.policy().Params)
	e.write(volcanoFile, inVolcanoConfig+` replace or add this plugin:
  - name: binpack
    arguments:
      binpack.weight: %s
      binpack.resources: %s
      %s: 5`, binpackWeight.FindStringSubmatch(params["tiers"])[1], strconv.Quote(s.gpuResource()),
		strconv.Quote("binpack.resources."+s.gpuResource()))
	return e
}

func addVolcanoGangs(s *setup) *edit {
	if s.hasPlugin("gang") {
		return nil
	}
	e := &edit{text: "Bind the pods of a job only if its minimum fits, with the plugin gang."}
	e.set("{enablePreemptable: false}", "policies[0].tiers[0].plugins[gang]")
	e.write(volcanoFile, inVolcanoConfig+" add to the first tier:\n  - name: gang\n    enablePreemptable: false")
	return e
}

func preferHyperNodes(s *setup) *edit {
	if !s.gainsFromLocality() || s.param("mode") != "none" {
		return nil
	}
	e := &edit{text: localityText, caveat: annotationCaveat + " " + networkCaveat}
	e.setParam("mode", "soft")
	if !s.hasPlugin("network-topology-aware") {
		e.set("{}", "policies[0].tiers[%d].plugins[network-topology-aware]", s.lastTier())
	}
	e.write(volcanoFile, "# Describe the network by HyperNodes.\n"+inVolcanoConfig+` the last tier needs:
  - name: network-topology-aware
# The spec of each Job or PodGroup needs:
  networkTopology: {mode: soft}`)
	return e
}

func useCapacityPlugin(s *setup) *edit {
	if len(s.Config.Queues) < 2 || !s.hasPlugin("proportion") {
		return nil
	}
	e := &edit{text: "Replace the plugin proportion by capacity, which does not cap a queue at its share."}
	e.set("null", "policies[0].tiers[proportion]")
	e.set("{}", "policies[0].tiers[%d].plugins[capacity]", s.lastTier())
	e.write(volcanoFile, inVolcanoConfig+" remove proportion, and end the last tier with:\n  - name: capacity")
	for _, q := range s.Config.Queues {
		if gpus := q.Nominal[topology.GPU] / topology.Milli; gpus > 0 && s.derivesQueue(q.Name) {
			e.patchVolcanoQueue(q.Name, object{"deserved": object{s.gpuResource(): gpus}})
		}
	}
	return e
}

func (e *edit) patchVolcanoQueue(name string, spec object) {
	e.write(volcanoFile, "%s", launch.ShellLine([]string{"kubectl", "patch", "--type", "merge",
		"--patch", object{"spec": spec}.String(), "--", "queues.scheduling.volcano.sh", name}))
}

// removeCaps adds the overrides that lift an upper limit from the queues of Volcano or YuniKorn, and
// returns the names of those that have one: derived from the quota, or given in the parameter queues
// under a key, which an override reaches by a path.
func (e *edit) removeCaps(s *setup, key, path string) (capped []string) {
	if len(s.Config.Queues) < 2 {
		return nil
	}
	shared := e.shareQuota(s.file)
	for _, q := range s.file.Queues {
		changes := len(shared.cohorts) > 0 || len(shared.queues) > 0 || slices.Contains(shared.limited, q.Name)
		if changes && s.derivesQueue(q.Name) {
			capped = append(capped, q.Name)
		}
	}
	for _, c := range s.queueEntries() {
		if c.Limits(key) != (clauses.Limits{}) {
			e.set("null", "policies[0].queues[%s].%s", c.Name, path)
			capped = append(capped, c.Name)
		}
	}
	return capped
}

func borrowWithVolcano(s *setup) *edit {
	e := &edit{text: "Remove the capability of the queues, so that each can use what the others do not."}
	capped := e.removeCaps(s, "capability", "capability")
	for _, name := range capped {
		e.patchVolcanoQueue(name, object{"capability": nil})
	}
	if capped == nil {
		return nil
	}
	if slices.ContainsFunc(capped, s.derivesQueue) {
		e.noteSharedLimit(s, volcanoFile)
	}
	return e
}

func reclaimWithVolcano(s *setup) *edit {
	actions := strings.FieldsFunc(s.param("actions"), func(r rune) bool { return r == ',' || r == ' ' })
	if len(s.Config.Queues) < 2 || slices.Contains(actions, "reclaim") {
		return nil
	}
	e := &edit{text: reclaimText, caveat: reclaimCaveat}
	at := slices.Index(actions, "backfill")
	if at < 0 {
		at = len(actions)
	}
	list := strings.Join(slices.Insert(actions, at, "reclaim"), ", ")
	e.setParam("actions", list)
	e.write(volcanoFile, inVolcanoConfig+" set:\nactions: %q", list)
	return e
}
