package scenario

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
)

func (s *siteResolver) qosList() {
	names := map[string]bool{}
	for i := range s.given.QOS {
		p, given := at("slurm", "qos", i), &s.given.QOS[i]
		s.checkUnique(p, "QOS", given.Name, names)
		q := slurmsite.QOS{
			Name:        given.Name,
			Priority:    int64(given.Priority),
			Limits:      s.scaledLimits(&given.SlurmLimits),
			UsageFactor: or(given.UsageFactor, 1),
			PreemptMode: s.preemptMode(p, given.PreemptMode),
			GraceTime:   int64(given.GraceTime),
			ExemptTime:  int64(or(given.PreemptExemptTime, s.given.Preemption.ExemptTime)),
		}
		q.Limits[slurmsite.PerUser] = given.MaxTRESPerUser.amounts(given.MaxJobsPerUser)
		q.Limits[slurmsite.PerAccount] = given.MaxTRESPerAccount.amounts(given.MaxJobsPerAccount)
		for k, name := range given.Preempt {
			if name == given.Name {
				s.fail(p.To("preempt", k), "%s: expected another QOS than itself", decode.Quote(name))
			}
			q.Preempts = append(q.Preempts, s.qosIndex(p.To("preempt", k), name))
		}
		for k, name := range given.Flags {
			flag := enum(s.resolver, p.To("flags", k), name, SlurmQOSFlags,
				&q.OverPartQOS, &q.NoReserve, &q.PartitionTimeLimit, &q.PartitionMaxNodes, &q.PartitionMinNodes)
			*flag = true
		}
		s.site.QOS = append(s.site.QOS, q)
	}
	s.checkPreemptionLoops()
}

// SlurmQOSFlags holds the flags that a QOS may have.
var SlurmQOSFlags = []string{"OverPartQOS", "NoReserve", "PartitionTimeLimit", "PartitionMaxNodes", "PartitionMinNodes"}

// checkPreemptionLoops rejects what sacctmgr rejects: jobs that could preempt each other for ever.
func (s *siteResolver) checkPreemptionLoops() {
	for first := range s.site.QOS {
		reached := []int{first}
		for i := 0; i < len(reached); i++ {
			for _, next := range s.site.QOS[reached[i]].Preempts {
				if next == first && i > 0 {
					s.fail(at("slurm", "qos", first, "preempt"), "%s preempts it in turn: expected no loop", decode.Quote(s.site.QOS[reached[i]].Name))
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
func (s *siteResolver) qosIndex(p path, name string) int {
	i := slices.IndexFunc(s.given.QOS, func(q SlurmQOS) bool { return q.Name == name })
	if i >= 0 || name == "" {
		return i
	}
	var names []string
	for _, q := range s.given.QOS {
		names = append(names, q.Name)
	}
	s.fail(p, "%s: expected a name of slurm.qos%s", decode.Quote(name), text.Hint(name, names))
	return slurmsite.None
}

func (l *SlurmLimits) limits() slurmsite.Limits {
	limits := slurmsite.NoLimits()
	limits[slurmsite.Group] = l.GrpTRES.amounts(l.GrpJobs)
	limits[slurmsite.PerJob] = l.MaxTRES.amounts(nil)
	limits[slurmsite.PerJob][slurmsite.Wall] = cmp.Or(int64(l.MaxWall), slurmsite.Unlimited)
	limits[slurmsite.PerNode] = l.MaxTRESPerNode.amounts(nil)
	return limits
}

func (t *SlurmTRES) amounts(jobs *int64) slurmsite.Amounts {
	return slurmsite.Amounts{
		slurmsite.Jobs:   or(jobs, slurmsite.Unlimited),
		slurmsite.CPU:    int64(or(t.CPU, slurmsite.Unlimited)),
		slurmsite.Memory: int64(or(t.Memory, slurmsite.Unlimited)),
		slurmsite.Nodes:  or(t.Node, slurmsite.Unlimited),
		slurmsite.GPU:    int64(or(t.GPU, slurmsite.Unlimited)),
		slurmsite.Wall:   slurmsite.Unlimited,
	}
}

// associations lists the accounts from the root down, each followed by its users.
func (s *siteResolver) associations() {
	names := map[string]bool{}
	children := map[string][]int{}
	root := -1
	for i, given := range s.given.Accounts {
		s.checkUnique(at("slurm", "accounts", i), "account", given.Name, names)
		if given.Name == slurmsite.RootAccount {
			root = i
			continue
		}
		parent := cmp.Or(given.Parent, slurmsite.RootAccount)
		children[parent] = append(children[parent], i)
	}
	if root >= 0 {
		if s.given.Accounts[root].Parent != "" {
			s.fail(at("slurm", "accounts", root, "parent"), "expected none for the root")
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
	for _, parent := range sortedKeys(children) {
		s.fail(at("slurm", "accounts", children[parent][0], "parent"), "%s: expected an account that leads up to root%s",
			decode.Quote(parent), text.Hint(parent, sortedKeys(names)))
	}
}

// account appends the i-th account and its users.
func (s *siteResolver) account(i, parent int) {
	p, given := at("slurm", "accounts", i), &s.given.Accounts[i]
	own := len(s.site.Associations)
	account := s.association(p, &given.SlurmAssociation, &given.SlurmLimits, parent)
	account.Account = given.Name
	s.site.Associations = append(s.site.Associations, account)

	seen := map[[2]string]bool{}
	for k := range given.Users {
		u := &given.Users[k]
		key := [2]string{u.Name, u.Partition}
		if seen[key] {
			s.fail(p.To("users", k), "%s is listed twice: expected one entry for each partition", decode.Quote(u.Name))
		}
		seen[key] = true
		user := s.association(p.To("users", k), &u.SlurmAssociation, &u.SlurmLimits, own)
		user.Account, user.User, user.Partition = given.Name, u.Name, u.Partition
		s.site.Associations = append(s.site.Associations, user)
	}
}

func (s *siteResolver) association(p path, given *SlurmAssociation, limits *SlurmLimits, parent int) slurmsite.Association {
	a := slurmsite.Association{
		Parent:       parent,
		Shares:       int64(or(given.Shares, 1)),
		ParentShares: given.ParentShares,
		Priority:     int64(or(given.Priority, 0)),
		Usage:        given.Usage,
		DefaultQOS:   s.qosIndex(p.To("defaultQOS"), given.DefaultQOS),
		Limits:       s.scaledLimits(limits),
	}
	a.Limits[slurmsite.PerUser][slurmsite.Jobs] = or(given.MaxJobs, slurmsite.Unlimited)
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
