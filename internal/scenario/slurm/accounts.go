package slurm

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

func (s *siteResolver) qosList() {
	names := map[string]bool{}
	for i := range s.given.QOS {
		p, given := decode.At("slurm", "qos", i), &s.given.QOS[i]
		s.report.CheckUnique(p, "QOS", given.Name, names)
		q := slurmsite.QOS{
			Name:        given.Name,
			Priority:    int64(given.Priority),
			Limits:      scaledLimits(&given.SlurmLimits, s.quotaFactor(given.Name), s.report),
			UsageFactor: file.Or(given.UsageFactor, 1),
			PreemptMode: s.preemptMode(p, given.PreemptMode),
			GraceTime:   int64(given.GraceTime),
			ExemptTime:  int64(file.Or(given.PreemptExemptTime, s.given.Preemption.ExemptTime)),
		}
		q.Limits[slurmsite.PerUser] = tresAmounts(&given.MaxTRESPerUser, given.MaxJobsPerUser)
		q.Limits[slurmsite.PerAccount] = tresAmounts(&given.MaxTRESPerAccount, given.MaxJobsPerAccount)
		q.Further = slices.Concat(furtherLimits(&given.SlurmLimits, s.quotaFactor(given.Name)),
			typedLimits(slurmsite.PerUser, &given.MaxTRESPerUser), runMinutes(slurmsite.PerUser, &given.MaxTRESRunMinsPerUser),
			typedLimits(slurmsite.PerAccount, &given.MaxTRESPerAccount), runMinutes(slurmsite.PerAccount, &given.MaxTRESRunMinsPerAccount))
		for k, name := range given.Preempt {
			if name == given.Name {
				s.report.Fail(p.To("preempt", k), "%s: expected another QOS than itself", decode.Quote(name))
			}
			q.Preempts = append(q.Preempts, s.qosIndex(p.To("preempt", k), name))
		}
		for k, name := range given.Flags {
			flag := stage.Enum(s.report, p.To("flags", k), name, file.SlurmQOSFlags,
				&q.OverPartQOS, &q.NoReserve, &q.PartitionTimeLimit, &q.PartitionMaxNodes, &q.PartitionMinNodes)
			*flag = true
		}
		s.site.QOS = append(s.site.QOS, q)
	}
	s.checkPreemptionLoops()
}

// checkPreemptionLoops rejects what sacctmgr rejects: jobs that could preempt each other for ever.
func (s *siteResolver) checkPreemptionLoops() {
	for first := range s.site.QOS {
		reached := []int{first}
		for i := 0; i < len(reached); i++ {
			for _, next := range s.site.QOS[reached[i]].Preempts {
				if next == first && i > 0 {
					s.report.Fail(decode.At("slurm", "qos", first, "preempt"), "%s preempts it in turn: expected no loop", decode.Quote(s.site.QOS[reached[i]].Name))
					return
				}
				if next != slurmsite.None && !slices.Contains(reached, next) {
					reached = append(reached, next)
				}
			}
		}
	}
}

// qosIndex returns slurmsite.None for an empty name.
func (s *siteResolver) qosIndex(p decode.Path, name string) int {
	i := slices.IndexFunc(s.given.QOS, func(q file.SlurmQOS) bool { return q.Name == name })
	if i >= 0 || name == "" {
		return i
	}
	var names []string
	for _, q := range s.given.QOS {
		names = append(names, q.Name)
	}
	s.report.Fail(p, "%s: expected a name of slurm.qos%s", decode.Quote(name), text.Hint(name, names))
	return slurmsite.None
}

func limitsOf(l *file.SlurmLimits) slurmsite.Limits {
	limits := slurmsite.NoLimits()
	limits[slurmsite.Group] = tresAmounts(&l.GrpTRES, l.GrpJobs)
	limits[slurmsite.PerJob] = tresAmounts(&l.MaxTRES, nil)
	limits[slurmsite.PerJob][slurmsite.Wall] = cmp.Or(int64(l.MaxWall), slurmsite.Unlimited)
	limits[slurmsite.PerNode] = tresAmounts(&l.MaxTRESPerNode, nil)
	return limits
}

func tresAmounts(t *file.SlurmTRES, jobs *int64) slurmsite.Amounts {
	return slurmsite.Amounts{
		slurmsite.Jobs:   file.Or(jobs, slurmsite.Unlimited),
		slurmsite.CPU:    int64(file.Or(t.CPU, slurmsite.Unlimited)),
		slurmsite.Memory: int64(file.Or(t.Memory, slurmsite.Unlimited)),
		slurmsite.Nodes:  file.Or(t.Node, slurmsite.Unlimited),
		slurmsite.GPU:    int64(file.Or(t.GPU, slurmsite.Unlimited)),
		slurmsite.Wall:   slurmsite.Unlimited,
	}
}

// furtherLimits returns the limits on GPU types and run minutes. Those of GrpTRES are quotas, like its others.
func furtherLimits(given *file.SlurmLimits, factor float64) []slurmsite.Limit {
	group := typedLimits(slurmsite.Group, &given.GrpTRES)
	for i := 0; factor != 1 && i < len(group); i++ {
		hardware.ScaleAmount(&group[i].Most, int(topology.GPU), factor)
	}
	return slices.Concat(group, runMinutes(slurmsite.Group, &given.GrpTRESRunMins),
		typedLimits(slurmsite.PerJob, &given.MaxTRES), typedLimits(slurmsite.PerNode, &given.MaxTRESPerNode))
}

func typedLimits(scope slurmsite.Scope, t *file.SlurmTRES) (limits []slurmsite.Limit) {
	for _, name := range slices.Sorted(maps.Keys(t.GPUTypes)) {
		limits = append(limits, slurmsite.Limit{Scope: scope, Resource: slurmsite.GPU, GPUType: name, Most: int64(t.GPUTypes[name])})
	}
	return limits
}

func runMinutes(scope slurmsite.Scope, t *file.SlurmTRES) []slurmsite.Limit {
	limits := typedLimits(scope, t)
	for r, most := range tresAmounts(t, nil) {
		if most != slurmsite.Unlimited {
			limits = append(limits, slurmsite.Limit{Scope: scope, Resource: slurmsite.Resource(r), Most: most})
		}
	}
	for i := range limits {
		limits[i].RunMinutes = true
	}
	return limits
}

// associations lists the accounts from the root down, each followed by its users.
func (s *siteResolver) associations() {
	names := map[string]bool{}
	children := map[string][]int{}
	root := -1
	for i, given := range s.given.Accounts {
		s.report.CheckUnique(decode.At("slurm", "accounts", i), "account", given.Name, names)
		if given.Name == slurmsite.RootAccount {
			root = i
			continue
		}
		parent := cmp.Or(given.Parent, slurmsite.RootAccount)
		children[parent] = append(children[parent], i)
	}
	if root >= 0 {
		if s.given.Accounts[root].Parent != "" {
			s.report.Fail(decode.At("slurm", "accounts", root, "parent"), "expected none for the root")
		}
		s.site.Associations = nil
		s.account(root, slurmsite.None)
	}
	for parent := 0; parent < len(s.site.Associations); parent++ {
		a := s.site.Associations[parent]
		if a.User != "" {
			continue
		}
		for _, i := range children[a.Account] {
			s.account(i, parent)
		}
		delete(children, a.Account)
	}
	for _, parent := range slices.Sorted(maps.Keys(children)) {
		s.report.Fail(decode.At("slurm", "accounts", children[parent][0], "parent"), "%s: expected an account that leads up to root%s",
			decode.Quote(parent), text.Hint(parent, slices.Sorted(maps.Keys(names))))
	}
}

// account appends the i-th account and its users.
func (s *siteResolver) account(i, parent int) {
	p, given := decode.At("slurm", "accounts", i), &s.given.Accounts[i]
	own := len(s.site.Associations)
	account := s.association(p, given.Name, &given.SlurmAssociation, &given.SlurmLimits, parent)
	account.Account = given.Name
	s.site.Associations = append(s.site.Associations, account)

	seen := map[[2]string]bool{}
	for k := range given.Users {
		u := &given.Users[k]
		key := [2]string{u.Name, u.Partition}
		if seen[key] {
			s.report.Fail(p.To("users", k), "%s is listed twice: expected one entry for each partition", decode.Quote(u.Name))
		}
		seen[key] = true
		user := s.association(p.To("users", k), u.Name, &u.SlurmAssociation, &u.SlurmLimits, own)
		user.Account, user.User, user.Partition = given.Name, u.Name, u.Partition
		s.site.Associations = append(s.site.Associations, user)
	}
}

func (s *siteResolver) association(p decode.Path, name string, given *file.SlurmAssociation, limits *file.SlurmLimits, parent int) slurmsite.Association {
	a := slurmsite.Association{
		Parent:       parent,
		Shares:       int64(file.Or(given.Shares, 1)),
		ParentShares: given.ParentShares,
		Priority:     int64(file.Or(given.Priority, 0)),
		Usage:        given.Usage,
		DefaultQOS:   s.qosIndex(p.To("defaultQOS"), given.DefaultQOS),
		Limits:       scaledLimits(limits, s.quotaFactor(name), s.report),
		Further:      furtherLimits(limits, s.quotaFactor(name)),
	}
	a.Limits[slurmsite.PerUser][slurmsite.Jobs] = file.Or(given.MaxJobs, slurmsite.Unlimited)
	if parent == slurmsite.None {
		return a
	}
	above := &s.site.Associations[parent]
	a.Limits.Inherit(&above.Limits)
	if given.Priority == nil {
		a.Priority = above.Priority
	}
	if a.DefaultQOS == slurmsite.None {
		a.DefaultQOS = above.DefaultQOS
	}
	return a
}

// scaledLimits returns the limits of a Slurm account, user or QOS, in which GrpTRES is the quota.
func scaledLimits(given *file.SlurmLimits, factor float64, r *stage.Report) slurmsite.Limits {
	limits := limitsOf(given)
	if factor == 1 || reflect.ValueOf(given.GrpTRES).IsZero() {
		return limits
	}
	quotas.AssumeScaled(r)
	group := &limits[slurmsite.Group]
	scale := func(amount *int64, resource int) {
		if *amount != slurmsite.Unlimited {
			hardware.ScaleAmount(amount, resource, factor)
		}
	}
	scale(&group[slurmsite.GPU], int(topology.GPU))
	scale(&group[slurmsite.CPU], int(topology.CPU))
	scale(&group[slurmsite.Memory], int(topology.Memory))
	scale(&group[slurmsite.Nodes], quotas.ExtendedResource)
	return limits
}
