package obstacle

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
)

// sentences word the rules that keep a job out.
var sentences = map[Rule]string{
	AtLimit:         "{object} is {at} its limit: {field} is {most}, {in use}, and {job} needs {request}",
	Withheld:        "{object} has {field}: {value}{and others}, which leaves the job's queue {most}: {in use}, and {job} needs {request}",
	Closed:          "{object} takes no such job: its {field} is {value}",
	Halted:          "This release of Volcano starts no job of any queue while the {field} of {object} is {request} and {value} has only {most}",
	NoFlavor:        "{object} has no flavor in its {field} for the job: {value}",
	HeadBlocks:      "{holder} is ahead of it and cannot be admitted, and the {field} of {object} is {value}",
	HeadReserves:    "{holder}, the head of the StrictFIFO {object}, reserves what is unused, since its {field} is {value}, not Any",
	AdmissionBlocks: "{holder} is admitted and not ready, and Kueue's {field} is {value}",
	NodeReserved:    "{holder} has reserved the nodes that have room",
	QuotedLimit:     "KAI reports {field}: {object} may have {most}, {in use}, and {job} needs {request}",
	UnmodelledLimit: "The likely cause is the {field} of {object}, which gangplan does not model",
	TooLarge:        "{field} of {object} is {most}, and {job} needs {request}",
	NoGroup:         "Its pods name the {object}, which the dump lacks although it has others. kube-scheduler holds them until it exists",
	GroupNotDumped:  "Its pods name the {object}, and the dump has no object of that kind. Check that it exists, since kube-scheduler holds them until then",
	TooFewMembers:   "{field} of {object} is {most}, but it has only {used}. kube-scheduler places none until it has enough",
	PriorityDiffers: "The {field} of {object} is {value}. kube-scheduler never places such a group, so give both the same priorityClassName",
	GroupsLackRoom:  "{object} starts its groups together ({field}: {value}). They need {request} pods, and the nodes have room for {most}",
	NoLowerPriority: "The nodes have no room, and it preempts nothing: no job on them has a priority below {value}",
}

// clauses word the rules that spare a holder.
var clauses = map[Rule]string{
	NeverPreempts:   "{object} has {field}: {value}",
	Forbidden:       "{field} of {object} is {value}",
	NoAction:        "Volcano's {field} lack {value}",
	NotEnqueued:     "{object} does not enqueue the job",
	WouldBorrow:     "the job would borrow, and {field} of {object} is {value}",
	NoGuarantee:     "{object} has no {field}, so its pods never preempt",
	BeyondShare:     "{object} would exceed its {field} of {most}: {in use}, and {job} needs {request}",
	HolderWithin:    "{object} is within its {field} of {most}",
	FairShare:       "under Kueue's {field}, {object} with the weight {value} would then have too large a share",
	Veto:            "{object} refuses it ({field} is {value})",
	AtMinimum:       "{object} spares a job at its minAvailable ({used} of {most})",
	Fenced:          "{field}: {value} on {object} hides it",
	SameQueue:       "YuniKorn never preempts within one queue",
	HolderPriority:  "its priority is not low enough ({field} of {object} is {value})",
	HigherPriority:  "its priority, {value}, is above the job's",
	Delayed:         "the job has not yet waited for the {field} of {object}, which is {value}",
	TooFewVictims:   "the pods that may be evicted free too little",
	SkipsTopology:   "Volcano's action preempt skips every job that has a {field}",
	VictimsApart:    "the victims that the scheduler chooses make no room within one {value}",
	QuotaAboveNodes: "Kueue preempts only for quota, and {field} of {object} is {most} on nodes that offer {on nodes}",
	Unexplained:     "gangplan finds no rule that spares it",
	WrongSize:       "YuniKorn takes only victims that fit the unused guarantee, and at most two for a pod",
}

// Sentences says why the job waits, and what a run has shown to start it.
func (a *Answer) Sentences() (all []string) {
	job, it := "the job", "it"
	switch {
	case a.IsOfOnePod:
		job, it = "a further pod", "a further pod"
	case a.IsOfFirstPod:
		job, it = "the first pod", "the first pod"
	}
	if a.lacksNodes() {
		all = append(all, "The nodes have no room for "+it+", whatever the limits.")
	}

	spared := ""
	for _, o := range a.shown() {
		all = append(all, strings.ReplaceAll(o.sentence(spared), "{job}", job))
		spared = o.Holder
		if l := o.Limit; l != nil && l.Booked > 0 {
			all = append(all, fmt.Sprintf("%s %s %s for pods that are on no node.", few(l.BookedBy), text.Plural(len(l.BookedBy), "books", "book"), l.Amount(l.Booked)))
		}
		if o.NodesHaveRoom && a.Untried == "" {
			all = append(all, "The nodes have room.")
		}
	}

	switch {
	case a.InTheWay != nil:
		all = append(all, "Without "+few(a.InTheWay)+", "+it+" would start.")
	case a.Ahead != nil:
		all = append(all, "It also waits behind "+few(a.Ahead)+".")
	}

	switch {
	case a.Remedy != nil:
		return append(all, a.Remedy.sentence(it))
	case a.Untried != "":
		return append(all, "No change is tried, as "+a.Untried+".")
	}
	return all
}

func few(names []string) string {
	const named = 4
	if len(names) <= named {
		return text.List(names)
	}
	return text.Few(names, named)
}

// shown returns the obstacles that a passage names.
func (a *Answer) shown() []Obstacle {
	if o := OfTopology(a.Obstacles); o != nil && o.Domain.IsTooSmall { // no preemption would help
		return lists.Filter(a.Obstacles, func(o Obstacle) bool { return o.Holder == "" })
	}
	if len(a.Obstacles) < 2 {
		return a.Obstacles
	}
	first, second := a.Obstacles[0], a.Obstacles[1]

	// A remedy that evicts nothing shows the second limit itself.
	onlyRaisesLimits := a.Remedy != nil && len(a.Remedy.Victims) == 0 && first.IsLimit() && second.IsNext && second.Domain == nil
	// On full nodes, a further limit would only suggest that raising both helps.
	isFutile := a.lacksNodes() && second.IsNext && second.IsLimit()
	if onlyRaisesLimits || isFutile {
		return a.Obstacles[:1]
	}
	return a.Obstacles
}

// template words the rule NoDomain.
func (d *Domain) template() string {
	needs := fmt.Sprintf("requires one %s for %s ({field}: {value})", d.Level, text.Count(int(d.Needs), "pod"))
	room := "none"
	if d.Fits > 0 {
		room = text.Number(float64(d.Fits), 0)
	}

	template := fmt.Sprintf("It %s, and the closest, %s, has room for %s", needs, d.Name, room)
	switch {
	case d.IsOwn:
		template = fmt.Sprintf("It must place %s in %s %s ({field}: {value}), which has room for %s",
			text.Count(int(d.Needs), "more pod"), d.Level, d.Name, room)
	case d.IsTooSmall:
		template = fmt.Sprintf("It can never start on these nodes: it %s, and the largest, %s, can hold %s", needs, d.Name, room)
	}
	if len(d.ExcludedNodes) > 0 {
		template += ". Taints or labels keep it off " + few(d.ExcludedNodes) + " in that " + d.Level
	}
	if d.NeedsNodes != nil {
		template += ". Even without other jobs, it fits there only with " + few(d.NeedsNodes) + " back in full service"
	}
	return template
}

// sentence takes the holder that the sentence before has named. It leaves {job} to the caller.
func (o *Obstacle) sentence(spared string) string {
	const sum = "{used} used + {request} needed > {most}"
	clause, sparesHolder := clauses[o.Rule]
	switch {
	case o.Limit == nil:
	case o.Rule == WouldBorrow:
		clause = "the job would borrow {borrowed} beyond a nominalQuota of {most}, and {field} of {object} is {value}"
	case o.Rule == NotEnqueued:
		clause += " (" + sum + " with {field} {value})"
	case o.Rule == AtMinimum && o.Limit.Used > o.Limit.Most:
		clause = "{object} lets it lose only {excess} of its {used} pods (minAvailable is " + o.Limit.number(o.Limit.Most) + ")"
	case o.Rule == AtMinimum && o.Limit.Used < o.Limit.Most:
		clause = "{object} spares a job below its minAvailable ({used} of {most})"
	}

	switch {
	case o.Rule == NoDomain:
		clause = o.Domain.template()
	case !sparesHolder:
		clause = sentences[o.Rule]
	case o.Holder == spared && o.IsNext:
	case o.LowerPriority:
		clause = "{holder} has a lower priority, but is not preempted: " + clause
	default:
		clause = "{holder} is not preempted: " + clause
	}
	if o.IsNext {
		clause = strings.Replace("With that changed, "+clause, ", It ", ", it ", 1)
	}
	return o.fill(clause) + "."
}

func (o *Obstacle) fill(template string) string {
	limit := cmp.Or(o.Limit, &Limit{})
	used := limit.number(limit.Used)
	inUse := limit.are(limit.Used-limit.Booked) + " in use"
	if limit.Booked > 0 {
		inUse += ", " + limit.are(limit.Booked) + " booked"
	}
	at := "at"
	if limit.Used > limit.Most {
		at = "beyond"
	}
	andOthers := ""
	if limit.WithheldByOthers > 0 {
		andOthers = ", and other queues withhold " + limit.number(limit.WithheldByOthers)
	}
	return strings.NewReplacer("{at}", at, "{object}", o.Object, "{field}", o.Field, "{value}", o.Value, "{holder}", o.Holder,
		"{on nodes}", limit.number(limit.OnNodes), "{borrowed}", limit.Amount(limit.Used+limit.Request-max(limit.Most, limit.Used)),
		"{and others}", andOthers, "{excess}", limit.number(limit.Used-limit.Most),
		"{most}", limit.most(), "{used}", used, "{in use}", inUse, "{request}", limit.number(limit.Request)).Replace(template)
}

func (l *Limit) are(n float64) string {
	if l.number(n) == "1" {
		return "1 is"
	}
	return l.number(n) + " are"
}

// Amount words an amount in the units of the limit, such as 8 GPUs.
func (l *Limit) Amount(n float64) string {
	number := l.number(n)
	noun, isCounted := map[string]string{gpu: "GPU", cpu: "CPU", pods: "pod", "jobs": "job", "nodes": "node", "hours": "hour", "groups": "group"}[l.Resource]
	switch {
	case l.Resource == memory:
		return number + " of memory"
	case !isCounted:
		return number + " " + l.Resource
	case number == "1":
		return number + " " + noun
	}
	return number + " " + noun + "s"
}

func (l *Limit) most() string {
	if l.Flavor == "" {
		return l.Amount(l.Most)
	}
	return l.Amount(l.Most) + " of " + l.Flavor
}

func (l *Limit) number(n float64) string {
	if l.Resource == memory {
		return text.Trimmed(n/float64(topology.GiB), 1) + " GiB"
	}
	return text.Trimmed(n, 2)
}

// sentence takes what would start.
func (r *Remedy) sentence(subject string) string {
	var changes []string
	for _, same := range lists.GroupBy(r.Changes, func(c *Change) [2]string { return [2]string{c.Object, c.Field} }) {
		c := same[0]
		change := c.Field + ": " + text.List(lists.Map(same, func(c *Change) string { return c.Value }))
		if c.Value == "" {
			change = "no " + c.Field
		}
		switch {
		case c.Object == OwnSpec:
			subject = "a resubmitted job"
		case c.Resubmits:
			change, subject = change+" in a new "+c.Object, "a resubmitted job"
		case c.Object != "":
			change += " for " + c.Object
		}
		changes = append(changes, change)
		if c.WebhookFlag != "" {
			changes = lists.AppendNew(changes, "the webhook's "+c.WebhookFlag)
		}
	}

	sentence := "With " + strings.Join(changes, " and ") + ", " + subject + " would start" + r.losses()
	if r.ExcessQuota > 0 {
		sentence += ", but the quotas would exceed the nodes by " + gpus(r.ExcessQuota)
	}
	if r.Unless != nil {
		sentence += r.Unless.fill(", unless it is held by the {field} of {object}")
	}
	return sentence + "."
}

func gpus(n float64) string { return (&Limit{Resource: gpu}).Amount(n) }

// losses tells the victims that stop, with their whole size, from those that go on with fewer pods.
func (r *Remedy) losses() string {
	if len(r.Victims) == 0 {
		return " and evict nothing"
	}
	stopped := lists.Filter(r.Victims, func(v Victim) bool { return v.Stops })
	shrunk := lists.Filter(r.Victims, func(v Victim) bool { return !v.Stops })

	var losses []string
	if len(stopped) > 0 {
		losses = append(losses, stops(stopped))
	}
	if len(shrunk) > 0 {
		losses = append(losses, jobsOf(shrunk)+" would lose "+text.Count(total(shrunk).Pods, "pod"))
	}
	return ", and " + strings.Join(losses, ", and ")
}

func stops(victims []Victim) string {
	sum, jobs := total(victims), jobsOf(victims)
	if sum.StoppedGPUs > 0 {
		jobs += " (" + gpus(sum.StoppedGPUs) + ")"
	}
	if sum.IdleGPUs > 0 {
		return jobs + " would stop, but may keep holding " + text.Trimmed(sum.IdleGPUs, 2)
	}
	return jobs + " would stop"
}

func jobsOf(victims []Victim) string {
	const named = 2
	jobs := lists.Map(victims, func(v Victim) string { return v.Job })
	if len(jobs) > named {
		jobs = append(jobs[:named], text.Count(len(jobs)-named, "other job"))
	}
	return text.List(jobs)
}
