package slurm

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// ruleImport converts the rules of a site to the field slurm of a scenario. Its readers of values
// return zero for a bad one, and keep the first error.
type ruleImport struct {
	*slurm.Rules
	cluster *slurm.Cluster
	known   map[string]bool  // the names of the nodes
	cpus    map[string]int64 // of each node
	origin  time.Time        // the date of time 0; zero if it is unknown

	out     file.Slurm
	notices notice.List
	lacking map[string][]string // the settings that are not modelled, with what has them
	err     *decode.Error
}

// importRules returns the rules, and the notices on what they leave out. log may be nil.
func importRules(rules *slurm.Rules, cluster *slurm.Cluster, log *importedLog) (*file.Slurm, notice.List, error) {
	m := &ruleImport{Rules: rules, cluster: cluster, known: map[string]bool{}, cpus: map[string]int64{}, lacking: map[string][]string{}}
	for i := range cluster.Nodes {
		m.known[cluster.Nodes[i].Name] = true
		m.cpus[cluster.Nodes[i].Name] = cluster.Nodes[i].CPUs
	}
	if log != nil {
		m.origin = log.origin
	}
	if m.origin.IsZero() {
		m.origin, _ = parseDate(rules.DumpedAt)
	}
	m.config()
	m.qosList()
	m.accounts()
	m.partitions()
	m.nodeWeights()
	m.reservations()
	m.drains()
	m.usage(log)
	if m.err != nil {
		return nil, nil, m.err
	}
	if log != nil {
		m.acceptJobsThatRan(log.jobs)
		m.nodeChoice(log)
	}
	m.noteGraceTimes()
	m.noteMissingFiles()
	for _, setting := range slices.Sorted(maps.Keys(m.lacking)) {
		if owners := m.lacking[setting]; owners != nil {
			setting += " (" + text.Few(owners, 3) + ")"
		}
		m.notices = append(m.notices, notice.KindNotModelled.Note("slurm-setting", "Slurm's %s", setting))
	}
	return &m.out, m.notices, nil
}

func (m *ruleImport) noteMissingFiles() {
	var missing []string
	for _, part := range []struct {
		found bool
		what  string
	}{
		{m.DumpedAt != "" || m.setting("ClusterName") != "", "priorities and scheduler settings"},
		{m.Partitions != nil, "partitions"},
		{m.QOS != nil, "QOS"},
		{m.Associations != nil, "associations"},
		{m.PastReservations != nil, "past reservations"},
		{m.Events != nil, "drains"},
	} {
		if !part.found {
			missing = append(missing, part.what)
		}
	}
	if missing != nil {
		sentence := "the site's " + text.List(missing) + ", which no file has; gangplan cluster dump --slurm collects them"
		m.notices = append(m.notices, notice.KindNotModelled.Note("missing-slurm-file", "%s", sentence))
	}
}

// lacks records a setting that is not modelled. owner names what has it, or is "" for the cluster.
func (m *ruleImport) lacks(setting, owner string) {
	setting, owner = decode.Printable(setting), decode.Printable(owner)
	owners := m.lacking[setting]
	if owner != "" && len(owners) < maxOwners && !slices.Contains(owners, owner) {
		owners = append(owners, owner)
	}
	m.lacking[setting] = owners
}

// maxOwners keeps the search for duplicates short on a site with very many associations.
const maxOwners = 10_000

// lacksIfSet calls lacks for each field of an entry that has a value with an effect.
func (m *ruleImport) lacksIfSet(e slurm.Entry, owner string, fields ...string) {
	for _, field := range fields {
		if !isNeutral(get(e, field)) {
			m.lacks(field, owner)
		}
	}
}

func isNeutral(value string) bool {
	switch strings.ToUpper(value) {
	case "", "0", "0 MIN", "0 SEC", "NO", "NONE", "ALL", "UNLIMITED", "INFINITE", "0.000000", "00:00:00":
		return true
	}
	return strings.HasSuffix(value, "/none")
}

// get returns the first of several fields that has a value, by their names as Slurm spells them.
func get(e slurm.Entry, fields ...string) string {
	return e.Get(lists.Map(fields, strings.ToLower)...)
}

func list(value string) []string {
	return strings.FieldsFunc(value, func(c rune) bool { return c == ',' })
}

func isYes(value string) bool { return strings.EqualFold(value, "yes") || value == "1" }

func isUnlimited(value string) bool {
	return slices.Contains([]string{"", "-1", "NONE", "UNLIMITED", "INFINITE"}, strings.ToUpper(value))
}

func (m *ruleImport) fail(e slurm.Entry, field string, err error) {
	m.err = cmp.Or(m.err, e.Errorf(field, "%v", err))
}

// number returns nil for a field that is absent or unlimited.
func number[T uint16 | uint32 | int64](m *ruleImport, e slurm.Entry, fields ...string) *T {
	value := get(e, fields...)
	if isUnlimited(value) {
		return nil
	}
	n, err := strconv.ParseUint(value, 10, 32)
	if err != nil || uint64(T(n)) != n {
		m.fail(e, fields[0], fmt.Errorf("%s: expected a whole number that Slurm allows", decode.Quote(value)))
		return nil
	}
	return new(T(n))
}

// unless returns nil if p points to the default.
func unless[T comparable](p *T, usual T) *T {
	if p == nil || *p == usual {
		return nil
	}
	return p
}

func seconds(n int64) file.Duration {
	const century = 100 * 365 * 86400
	return file.Duration(min(n, century) * int64(time.Second))
}

// span returns nil for a time that is absent or unlimited.
func (m *ruleImport) span(e slurm.Entry, fields ...string) *file.Duration {
	value := get(e, fields...)
	if isUnlimited(value) {
		return nil
	}
	n, err := slurm.ParseTimeSpan(value)
	if err != nil {
		m.fail(e, fields[0], err)
	}
	return new(seconds(n))
}

// tres reads a limit on trackable resources.
func (m *ruleImport) tres(e slurm.Entry, owner string, fields ...string) (t file.SlurmTRES) {
	value := get(e, fields...)
	if value == "" {
		return t
	}
	amounts, err := slurm.ParseTRESLimits(value)
	if err != nil {
		m.fail(e, fields[0], err)
	}
	for name, n := range amounts {
		count := min(n, 1<<32)
		switch name {
		case "cpu":
			t.CPU = new(file.Milli(count * topology.Milli))
		case "gres/gpu":
			t.GPU = new(file.Milli(count * topology.Milli))
		case "mem":
			t.Memory = new(file.Bytes(n))
		case "node":
			t.Node = &count
		default:
			gpuType, ok := gpuTypeOf(name)
			if !ok {
				m.lacks(fields[0]+" on "+name, owner)
				continue
			}
			if t.GPUTypes == nil {
				t.GPUTypes = map[string]file.Milli{}
			}
			t.GPUTypes[gpuType] = file.Milli(count * topology.Milli)
		}
	}
	return t
}

// weights reads factors for trackable resources. That of memory is for each MiB.
func (m *ruleImport) weights(e slurm.Entry, owner, field string) (w file.SlurmWeights) {
	value := get(e, field)
	if value == "" {
		return w
	}
	weights, err := slurm.ParseTRESWeights(value)
	if err != nil {
		m.fail(e, field, err)
	}
	for name, weight := range weights {
		switch name {
		case "cpu":
			w.CPU = weight
		case "gres/gpu":
			w.GPU = weight
		case "mem":
			w.Memory = weight
		case "node":
			w.Node = weight
		default:
			gpuType, ok := gpuTypeOf(name)
			if !ok || weight < 0 {
				m.lacks(field+" of "+name, owner)
				continue
			}
			if w.GPUTypes == nil {
				w.GPUTypes = map[string]float64{}
			}
			w.GPUTypes[gpuType] = weight
		}
	}
	return w
}

// gpuTypeOf returns the type in a name such as gres/gpu:h100. A MIG slice is no whole GPU, so it has none.
func gpuTypeOf(tres string) (gpuType string, ok bool) {
	gpuType, ok = strings.CutPrefix(tres, "gres/gpu:")
	_, isSlice := slurm.ParseMIG(gpuType)
	return gpuType, ok && gpuType != "" && !isSlice
}

// hosts returns the nodes of a hostlist that the cluster has.
func (m *ruleImport) hosts(e slurm.Entry, field string) []string {
	return slices.DeleteFunc(m.names(e, field), func(name string) bool { return !m.known[name] })
}

// names returns all names of a hostlist.
func (m *ruleImport) names(e slurm.Entry, field string) (hosts []string) {
	value := get(e, field)
	if strings.EqualFold(value, "ALL") {
		for i := range m.cluster.Nodes {
			hosts = append(hosts, m.cluster.Nodes[i].Name)
		}
		return hosts
	}
	hosts, err := slurm.Hosts(value)
	if err != nil {
		m.fail(e, field, err)
	}
	return hosts
}

// hostlist is empty for all nodes, so that it stays right when nodes are added to the scenario.
func (m *ruleImport) hostlist(hosts []string) string {
	distinct := slices.Compact(slices.Sorted(slices.Values(hosts)))
	if len(distinct) == len(m.known) {
		return ""
	}
	return slurm.Hostlist(hosts)
}

// parseDate reads a date as UTC, as the reader of sacct does.
func parseDate(value string) (time.Time, error) { return time.Parse("2006-01-02T15:04:05", value) }
