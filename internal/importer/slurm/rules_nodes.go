package slurm

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func (m *ruleImport) partitions() {
	sets := m.nodeSets()
	var unknown []string
	for _, e := range m.Partitions {
		name := get(e, "PartitionName")
		var hosts []string
		for _, member := range m.names(e, "Nodes") {
			set, isSet := sets[member]
			switch {
			case m.known[member]:
				hosts = append(hosts, member)
			case isSet:
				hosts = append(hosts, set...)
			default:
				unknown = append(unknown, decode.Printable(member))
			}
		}
		if len(hosts) == 0 {
			m.lacks("partitions without any known node", name)
			continue
		}
		p := m.partition(e, "partition "+name)
		p.Name, p.Nodes = name, m.hostlist(hosts)
		m.out.Partitions = append(m.out.Partitions, p)
	}
	if unknown != nil {
		slices.Sort(unknown)
		m.notices = append(m.notices, notice.KindNotImported.Note("unknown-partition-nodes", "names in partitions that are neither a node nor a NodeSet: %s; "+
			"scontrol -a show nodes lists hidden nodes too", text.Few(slices.Compact(unknown), 5)))
	}
}

// nodeSets returns the nodes of each NodeSet. A node that does not exist yet is an empty set.
func (m *ruleImport) nodeSets() map[string][]string {
	sets := map[string][]string{}
	for _, name := range m.cluster.Future {
		sets[name] = nil
	}
	for _, set := range m.NodeSets {
		hosts := m.hosts(set, "Nodes")
		for _, e := range m.Nodes {
			if hasFeatures(list(get(e, "Feature", "Features", "AvailableFeatures")), get(set, "Feature")) {
				hosts = append(hosts, m.hosts(e, "NodeName")...)
			}
		}
		sets[get(set, "NodeSet")] = hosts
	}
	return sets
}

// hasFeatures evaluates features that are joined by & and |, without brackets.
func hasFeatures(has []string, wanted string) bool {
	lacks := func(feature string) bool { return !slices.Contains(has, feature) }
	return slices.ContainsFunc(strings.Split(wanted, "|"), func(all string) bool { return !slices.ContainsFunc(strings.Split(all, "&"), lacks) })
}

func (m *ruleImport) partition(e slurm.Entry, owner string) file.SlurmPartition {
	names := func(field string) []string {
		if isNeutral(get(e, field)) {
			return nil
		}
		return list(get(e, field))
	}
	p := file.SlurmPartition{
		Default:           isYes(get(e, "Default")),
		PriorityTier:      unless(number[uint16](m, e, "PriorityTier", "Priority"), 1),
		PriorityJobFactor: unless(number[uint16](m, e, "PriorityJobFactor", "Priority"), 1),
		DefaultTime:       file.Or(m.span(e, "DefaultTime"), 0),
		MaxTime:           file.Or(m.span(e, "MaxTime"), 0),
		MinNodes:          file.Or(number[int64](m, e, "MinNodes"), 0),
		MaxNodes:          file.Or(number[int64](m, e, "MaxNodes"), 0),
		AllowAccounts:     names("AllowAccounts"),
		DenyAccounts:      names("DenyAccounts"),
		AllowQOS:          names("AllowQos"),
		DenyQOS:           names("DenyQos"),
		GraceTime:         seconds(file.Or(number[int64](m, e, "GraceTime"), 0)),
		BillingWeights:    m.weights(e, owner, "TRESBillingWeights"),
	}
	m.finishBilling(&p, e)
	if mode := m.preemptMode(e, owner); mode != m.out.Preemption.Mode {
		p.PreemptMode = mode
	}
	if qos := get(e, "QoS"); m.hasQOS(qos) {
		p.QOS = qos
	} else if qos != "" {
		m.lacks("partition QOS that no file describes", qos)
	}
	// The state is that of the dump. The jobs of the log ran while their partition was up.
	if state := strings.ToUpper(get(e, "State")); state == "DOWN" || state == "INACTIVE" {
		m.lacks("State="+state, owner)
	}
	if sharing := strings.ToUpper(get(e, "OverSubscribe")); strings.HasPrefix(sharing, "FORCE") && sharing != "FORCE:1" {
		m.lacks("OverSubscribe=FORCE", owner)
	}
	if strings.Contains(strings.ToLower(get(e, "JobDefaults")), "defsegmentsize") {
		m.lacks("DefSegmentSize", owner)
	}
	m.selectParameters(e, owner)
	m.lacksIfSet(e, owner, "AllowGroups", "Exclusive", "ExclusiveUser", "ExclusiveTopo", "LLN", "MaxCPUsPerNode", "MaxCPUsPerSocket", "ReqResv", "Topology")
	return p
}

func (m *ruleImport) finishBilling(p *file.SlurmPartition, e slurm.Entry) {
	const field = "TRESBillingWeights"
	w := &p.BillingWeights
	w.Memory *= 1024 // for each GiB
	if min(w.CPU, w.Memory, w.Node, w.GPU) < 0 {
		m.fail(e, field, fmt.Errorf("%s: expected no negative weight", decode.Quote(get(e, field))))
	}
	// Slurm bills by CPUs only in a partition without any weights.
	p.Unbilled = get(e, field) != "" && max(w.CPU, w.Memory, w.Node, w.GPU) == 0 && w.GPUTypes == nil
}

func (m *ruleImport) nodeWeights() {
	weights := map[string]uint32{}
	for _, e := range m.Nodes {
		if weight := number[uint32](m, e, "Weight"); weight != nil {
			for _, name := range m.hosts(e, "NodeName") {
				weights[name] = *weight
			}
		}
	}
	hosts := map[uint32][]string{}
	for i := range m.cluster.Nodes {
		name := m.cluster.Nodes[i].Name
		weight, given := weights[name]
		if !given {
			weight = 1
		}
		hosts[weight] = append(hosts[weight], name)
	}
	if len(hosts) < 2 {
		return
	}
	for _, weight := range slices.Sorted(maps.Keys(hosts)) {
		m.out.NodeWeights = append(m.out.NodeWeights, file.SlurmNodeWeight{Nodes: slurm.Hostlist(hosts[weight]), Weight: weight})
	}
}

// period returns the times of an entry from time 0, with an end of 0 if it has none. ok is false if
// the entry is over by time 0.
func (m *ruleImport) period(e slurm.Entry, startField, endField string) (start, end file.Duration, ok bool) {
	if m.origin.IsZero() {
		m.lacks("reservations and drains, since time 0 has no date", "")
		return 0, 0, false
	}
	since := func(field string) file.Duration {
		date, err := parseDate(get(e, field))
		if err != nil {
			m.fail(e, field, fmt.Errorf("%s: expected a date such as 2026-03-02T08:00:00; unset SLURM_TIME_FORMAT", decode.Quote(get(e, field))))
		}
		return seconds(int64(date.Sub(m.origin) / time.Second))
	}
	start = max(0, since(startField))
	if value := get(e, endField); value == "Unknown" || isUnlimited(value) {
		return start, 0, true
	}
	end = since(endField)
	return start, end, end > start
}

// plainFlags leave a reservation a fixed set of nodes for a fixed time. The accounting has a row for
// each past occurrence of one that recurs.
var plainFlags = []string{"MAINT", "SPEC_NODES", "ALL_NODES", "PART_NODES", "IGNORE_JOBS", "OVERLAP", "STATIC", "NO_HOLD_JOBS_AFTER_END",
	"HOURLY", "DAILY", "WEEKDAY", "WEEKEND", "WEEKLY", "REPLACE_DOWN", "USER_DELETE"}

func (m *ruleImport) reservations() {
	for _, e := range m.ofThisCluster(m.PastReservations) {
		m.reservation(e, get(e, "Name"), "NodeName", "TimeStart", "TimeEnd")
	}
	for _, e := range m.Reservations {
		m.reservation(e, get(e, "ReservationName"), "Nodes", "StartTime", "EndTime")
	}
}

func (m *ruleImport) reservation(e slurm.Entry, name, nodesField, startField, endField string) {
	start, end, ok := m.period(e, startField, endField)
	hosts := m.hosts(e, nodesField)
	if !ok || len(hosts) == 0 {
		return
	}
	owner := "reservation " + name
	if get(e, "CoreIDs") != "" || m.hasPartOf(e, hosts) {
		m.lacks("reservations of single cores", name)
		return
	}
	for _, flag := range list(get(e, "Flags")) {
		if !slices.Contains(plainFlags, flag) {
			m.lacks("Flags="+flag, owner)
		}
		if flag == "TIME_FLOAT" { // it never begins
			return
		}
	}
	const year = 365 * 86400 // what Slurm means by an unlimited duration
	r := file.SlurmReservation{Name: name, Nodes: m.hostlist(hosts), Start: start, End: cmp.Or(end, start+seconds(year))}
	listed := slices.ContainsFunc(m.out.Reservations, func(o file.SlurmReservation) bool {
		return o.Name == r.Name && o.Start < r.End && r.Start < o.End
	})
	if !listed { // one that has begun is in both files, and the accounting knows its changes
		m.out.Reservations = append(m.out.Reservations, r)
	}
}

// hasPartOf reports whether a reservation has fewer CPUs than its nodes. The accounting shows nothing else of
// one of single cores.
func (m *ruleImport) hasPartOf(e slurm.Entry, hosts []string) bool {
	reserved, err := slurm.ParseTRES(get(e, "TRES"))
	if err != nil || reserved.CPUs == 0 {
		return false
	}
	var all int64
	for _, name := range hosts {
		all += m.cpus[name]
	}
	return reserved.CPUs < all
}

// drainLead is how long before its event a drain is taken to be ordered. The event begins when the
// node's last job ends, and a simulated job may end a scheduling cycle earlier than the recorded one.
const drainLead = file.Duration(5 * time.Second)

// drains reads nodes that were down too. The log has the jobs that failed with them, cut short.
func (m *ruleImport) drains() {
	var degraded []string
	for _, e := range m.ofThisCluster(m.Events) {
		hosts := m.hosts(e, "NodeName")
		kind := slurm.KindOfEvent(get(e, "State"))
		if len(hosts) == 0 || kind == slurm.PowerSaving {
			continue
		}

		start, end, ok := m.period(e, "TimeStart", "TimeEnd")
		switch {
		case !ok:
		case kind == slurm.Degraded:
			degraded = append(degraded, hosts...)
		default:
			m.out.Drains = append(m.out.Drains, file.SlurmDrain{Nodes: slurm.Hostlist(hosts), Start: max(0, start-drainLead), End: end})
		}
	}

	if degraded != nil {
		slices.Sort(degraded)
		m.notices = append(m.notices, notice.KindNotImported.Note("degraded-nodes", "drains of single GPUs, cores or memory on %s, "+
			"which count as whole nodes in service", text.Few(slices.Compact(degraded), 5)))
	}
	if slices.ContainsFunc(m.out.Drains, func(d file.SlurmDrain) bool { return d.Start > 0 }) {
		m.notices = append(m.notices, notice.KindGuessed.Note("drain-times", "drains begin when their nodes emptied, since Slurm does not record when they were ordered"))
	}
}
