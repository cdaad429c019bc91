package slurm

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func (m *ruleImport) partitions() {
	for _, e := range m.Partitions {
		name := get(e, "PartitionName")
		hosts := m.hosts(e, "Nodes")
		if len(hosts) == 0 {
			m.lacks("partitions without any known node", name)
			continue
		}
		p := m.partition(e, "partition "+name)
		p.Name, p.Nodes = name, m.hostlist(hosts)
		m.out.Partitions = append(m.out.Partitions, p)
	}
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
		DefaultTime:       valueOf(m.span(e, "DefaultTime")),
		MaxTime:           valueOf(m.span(e, "MaxTime")),
		MinNodes:          valueOf(number[int64](m, e, "MinNodes")),
		MaxNodes:          valueOf(number[int64](m, e, "MaxNodes")),
		AllowAccounts:     names("AllowAccounts"),
		DenyAccounts:      names("DenyAccounts"),
		AllowQOS:          names("AllowQos"),
		DenyQOS:           names("DenyQos"),
		GraceTime:         seconds(valueOf(number[int64](m, e, "GraceTime"))),
		BillingWeights:    m.weights(e, owner, "TRESBillingWeights"),
	}
	p.BillingWeights.Memory *= 1024 // for each GiB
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
	m.selectParameters(e, owner)
	m.lacksIfSet(e, owner, "AllowGroups", "ExclusiveUser", "ExclusiveTopo", "LLN", "MaxCPUsPerNode", "MaxCPUsPerSocket", "ReqResv", "Topology")
	return p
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
	if get(e, "CoreIDs") != "" {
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

// drainLead is how long before its event a drain is taken to be ordered. The event begins when the
// node's last job ends, and a simulated job may end a scheduling cycle earlier than the recorded one.
const drainLead = file.Duration(5 * time.Second)

// drains reads nodes that were down too. The log has the jobs that failed with them, cut short.
func (m *ruleImport) drains() {
	for _, e := range m.ofThisCluster(m.Events) {
		hosts := m.hosts(e, "NodeName")
		state := strings.ToUpper(get(e, "State"))
		onlyPoweredDown := strings.Contains(state, "POWER") || strings.HasSuffix(state, "~")
		if len(hosts) == 0 || onlyPoweredDown && !strings.Contains(state, "DRAIN") && !strings.HasPrefix(state, "DOWN") {
			continue
		}
		if start, end, ok := m.period(e, "TimeStart", "TimeEnd"); ok {
			m.out.Drains = append(m.out.Drains, file.SlurmDrain{Nodes: slurm.Hostlist(hosts), Start: max(0, start-drainLead), End: end})
		}
	}
	if slices.ContainsFunc(m.out.Drains, func(d file.SlurmDrain) bool { return d.Start > 0 }) {
		m.notices = append(m.notices, notice.KindGuessed.Note("drain-times", "drains begin when their nodes emptied, since Slurm does not record when they were ordered"))
	}
}
