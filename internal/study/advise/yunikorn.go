package advise

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim/quota"
)

// inYuniKornConfig begins an instruction with the entry that YuniKorn reads.
func (s *setup) inYuniKornConfig() string {
	entry := yunikornConfig
	isCompressed := func(c file.SeenConfigMap) bool { return c.Holds == yunikornConfig && kustomize.IsCompressed(c.Key) }
	if s.seen() != nil && slices.ContainsFunc(s.seen().ConfigMaps, isCompressed) {
		entry = "the compressed queues.yaml.gz (binaryData)"
	}
	return "In " + entry + " of the ConfigMap yunikorn-configs, or else of yunikorn-defaults,"
}

// isAnnotated reports whether a queue has its max from the annotation of its namespace. queues.yaml does not have such a queue.
func (s *setup) isAnnotated(queue string) bool {
	return slices.Contains(s.file.Facts, notice.Fact{Code: notice.FactNamespaceQuota, Value: strings.TrimPrefix(queue, "root.")})
}

// inAnnotationOf begins an instruction for such a queue.
func inAnnotationOf(queue string) string {
	return fmt.Sprintf("In the annotation yunikorn.apache.org/namespace.quota of the namespace %q,", strings.TrimPrefix(queue, "root."))
}

func (e *edit) forYuniKorn() (do, undo instructions) {
	return e.instructions(yunikornFile, false)
}

func packWithYuniKorn(s *setup) *edit {
	if s.param("nodeSort") == "binpacking" {
		return nil
	}
	e := &edit{text: packingText}
	e.setParam("nodeSort", "binpacking")
	do, undo := e.forYuniKorn()
	do.say("%s merge this into the partition, and keep its other weights:", s.inYuniKornConfig())
	do.configure("    nodesortpolicy:\n      type: binpacking")
	undo.say("Set nodesortpolicy.type to fair.")
	e.rewriteAt(yunikornConfig, yunikornPartition, func(p kustomize.Node) { p.At("nodesortpolicy").SetText("type", "binpacking") })

	// GPUs get five times the largest weight, unless the site has given them one.
	groups, _ := clauses.SpacedPairs.Unpack(s.param("weights")) // the scenario has validated them
	weights := groups[0][0]
	if weights.Number("gpu", 0, 0) > 0 {
		return e
	}
	largest := 1.0
	for _, key := range clauses.ResourceKeys {
		largest = max(largest, weights.Number(key, 0, 0))
	}
	if s.policy().Params["weights"] == "" { // any weight ends YuniKorn's defaults
		do.configure("      resourceweights: {vcore: 1, memory: 1, %q: %g}", s.gpuResource(), 5*largest)
		undo.say("Remove vcore, memory and %q from nodesortpolicy.resourceweights.", s.gpuResource())
	} else {
		do.configure("      resourceweights: {%q: %g}", s.gpuResource(), 5*largest)
		undo.say("Remove %q from nodesortpolicy.resourceweights.", s.gpuResource())
	}
	e.rewriteAt(yunikornConfig, yunikornPartition, func(p kustomize.Node) {
		given := p.At("nodesortpolicy", "resourceweights")
		if s.policy().Params["weights"] == "" {
			given.Set("vcore", "1")
			given.Set("memory", "1")
		}
		given.Set(s.gpuResource(), fmt.Sprint(5*largest))
	})
	weights.Set("gpu", 5*largest)
	e.setParam("weights", clauses.SpacedPairs.Pack(groups))
	return e
}

func addTaskGroups(s *setup) *edit {
	if s.param("style") != "none" {
		return nil
	}
	for _, c := range s.queueEntries() {
		if c.Text("application.sort.policy") == "fair" {
			return refuse("the queue %q sorts fair, and YuniKorn rejects gangs in such a queue", c.Name)
		}
	}
	e := &edit{text: "Schedule each job as a gang, with placeholders.", caveat: annotationCaveat}
	e.setParam("style", "Soft")
	do, undo := e.forYuniKorn()
	do.say("Annotate the pods of each new job with yunikorn.apache.org/task-groups and yunikorn.apache.org/task-group-name.\n" +
		"A group's minMember and minResource are the number of its pods and the requests of one.")
	undo.say("Leave both annotations out of new jobs again.")
	return e
}

// switchReservations has no command, because no import sees the scheduler's Deployment.
func switchReservations(s *setup) *edit {
	e, value := &edit{text: "Stop pods from reserving nodes, so that gangs do not divide the nodes among them."}, "off"
	e.action = "stop pods from reserving nodes"
	if s.param("reservations") == "off" {
		e.action = "let pods reserve nodes"
		e.text, value = "Let a pod that fits on no node reserve one, so that small pods do not pass it for ever.", "on"
	}
	e.caveat = "No import shows whether reservations are on, so check that first."
	const restart = "The change and its undo each restart YuniKorn, which can then create new placeholders for running gangs. " +
		"These hold further GPUs until their timeout, so restart it when no gang runs."
	e.risk(Restarts, restart)
	e.undoRisks = []string{restart}
	e.setParam("reservations", value)
	do, undo := e.forYuniKorn()
	do.say("In the Deployment of YuniKorn's scheduler, set the environment variable DISABLE_RESERVATION to %t.", value == "off")
	undo.say("Set DISABLE_RESERVATION to %t.", value != "off")
	return e
}

func borrowWithYuniKorn(s *setup) *edit {
	e := &edit{text: "Remove the maximum of the queues, so that each can use what the others do not."}
	do, undo := e.forYuniKorn()
	e.undoRisks = []string{oversizedJobsRisk + " They could never start whole."}
	unseen := e.liftQuotaLimits(s)
	var annotated []*clauses.Clause
	for _, c := range e.liftEntryLimits(s, "max", "resources.max", func(*clauses.Clause) bool { return false }) {
		if name := strings.TrimPrefix(c.Name, "root."); !s.sawQueue(c) {
			unseen = lists.AppendNew(unseen, name)
			continue
		}
		if s.isAnnotated(c.Name) {
			annotated = append(annotated, c)
			continue
		}
		if len(e.lines) == 0 {
			do.say("%s remove these resources from resources.max, and keep all else:", s.inYuniKornConfig())
			undo.say("Add to resources.max again:")
		}
		present := s.quantities(s.realLimits(c, "max"), "vcore")
		do.say("  %q: %q", c.Name, slices.Sorted(maps.Keys(present)))
		undo.say("  %q: %s", c.Name, present)
		e.rewriteAt(yunikornConfig, yunikornQueue(c.Name), func(q kustomize.Node) {
			for resource := range present {
				q.At("resources", "max").Delete(resource)
			}
		})
	}
	for _, c := range annotated {
		present := s.quantities(s.realLimits(c, "max"), "cpu")
		do.say("%s remove %q, and keep all else.", inAnnotationOf(c.Name), slices.Sorted(maps.Keys(present)))
		undo.say("%s add %s again.", inAnnotationOf(c.Name), present)
	}
	sayUnseenLimits(do, undo, "resources.max", unseen)
	if unseen != nil && slices.ContainsFunc(s.Config.Queues, func(q quota.Queue) bool { return q.Cohort != "" }) {
		do.say("Do the same for their parent queues.")
	}
	return e.orNil()
}

// isProtected reports whether a queue lies below one with the preemption.policy disabled, which is a deliberate ban.
func (s *setup) isProtected(path string) bool {
	return slices.ContainsFunc(s.queueEntries(), func(c *clauses.Clause) bool {
		return strings.HasPrefix(path, c.Name+".") && c.Text("preemption.policy") == "disabled"
	})
}

// mayUnfence holds only for leaves. YuniKorn hands a parent's properties down when it creates a queue, so a change of
// them, and its undo, would take effect only at some later restart.
func (s *setup) mayUnfence(queue *clauses.Clause) bool {
	isParent := slices.ContainsFunc(s.queueEntries(), func(c *clauses.Clause) bool { return strings.HasPrefix(c.Name, queue.Name+".") })
	return queue.Text("preemption.policy") == "fence" && !isParent && !s.isProtected(queue.Name)
}

func reclaimWithYuniKorn(s *setup) *edit {
	if len(s.Config.Queues) < 2 {
		return nil
	}
	e := &edit{text: reclaimText, caveat: reclaimCaveat}
	e.risk(Evicts, "YuniKorn can evict running jobs as soon as it has read the new configuration.")
	do, undo := e.forYuniKorn()
	do.say("%s make these changes, and keep all else.", s.inYuniKornConfig())
	if s.param("preemption") == "off" {
		e.setParam("preemption", "on")
		do.say("Merge into the partition:")
		do.configure("    preemption: {enabled: true}")
		undo.configure("    preemption: {enabled: false}")
		e.rewriteAt(yunikornConfig, yunikornPartition, func(p kustomize.Node) { p.At("preemption").Set("enabled", "true") })
	}
	unfence := func(entry, queue string) {
		e.set("default", "policies[0].queues%s.properties.preemption.policy", file.Entry(entry))
		do.say("Set the property preemption.policy of %s to default.", queue)
		undo.say("Set the property preemption.policy of %s to fence.", queue)
		e.rewriteAt(yunikornConfig, yunikornQueue(entry), func(q kustomize.Node) { q.At("properties").SetText("preemption.policy", "default") })
	}
	for _, c := range s.queueEntries() {
		if s.mayUnfence(c) {
			unfence(c.Name, fmt.Sprintf("%q", c.Name))
		}
	}
	// The policy fences a queue that it derives, unless that queue reclaims within a cohort.
	for _, q := range s.Config.Queues {
		entry := s.entryOf(q.Name)
		hasOwnPolicy := entry != nil && entry.Text("preemption.policy") != ""
		isFenced := q.Cohort == "" || q.Preemption.Reclaim == quota.Never
		if s.derivesQueue(q.Name) && !hasOwnPolicy && isFenced && !s.isProtected("root."+q.Name) {
			unfence("root."+q.Name, fmt.Sprintf("the queue that %q stands for", q.Name))
		}
	}
	return e.orNil()
}

func shortenPlaceholderTimeout(s *setup) *edit {
	const short = 2 * time.Minute
	timeout, _ := clauses.ParseDuration(s.param("timeout")) // the scenario has validated it
	if s.param("style") == "none" || timeout <= int64(short) {
		return nil
	}
	e := &edit{text: "End the placeholders of a gang that is not complete after 2m.", caveat: annotationCaveat}
	if s.param("style") == "Hard" {
		e.caveat += " With the style Hard, YuniKorn fails every job whose gang takes longer, as while nodes start or the queue is full."
	}
	e.setParam("timeout", "2m")
	do, undo := e.forYuniKorn()
	do.say("For each new job without a timeout of its own, add placeholderTimeoutInSeconds=%.0f to the annotation\n"+
		"yunikorn.apache.org/schedulingPolicyParameters of its pods. Keep the other parameters, which spaces separate.", short.Seconds())
	undo.say("Give new jobs placeholderTimeoutInSeconds=%.0f again, or leave it out if they had none.", time.Duration(timeout).Seconds())
	return e
}
