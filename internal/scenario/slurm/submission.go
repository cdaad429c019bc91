package slurm

import (
	"cmp"
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// Slurm checks time limits and access lists when a job is submitted. Only the policy slurm has them, so
// a job that they refuse counts as undone work against that policy alone.

// Refusal is a time limit or an access list that refuses some job.
type Refusal struct {
	Setting string // as Slurm names it
	Owner   string // such as "partition main"
	lift    func()
}

// Accept changes the time limits and access lists as far as the jobs need, and returns those that it
// has changed.
func Accept(s *file.Slurm, jobs iter.Seq[*workloads.Job]) (changed []Refusal) {
	for refusal := range refusals(s, jobs) {
		refusal.lift()
		changed = append(changed, refusal)
	}
	return changed
}

// RefusesLongJobs reports whether the MaxTime of a partition refuses some job.
func RefusesLongJobs(s *file.Slurm, jobs iter.Seq[*workloads.Job]) bool {
	for refusal := range refusals(s, jobs) {
		if refusal.Setting == "MaxTime" {
			return true
		}
	}
	return false
}

// refusals yields the rules of the first partition of each job that none of its partitions accepts.
func refusals(s *file.Slurm, jobs iter.Seq[*workloads.Job]) iter.Seq[Refusal] {
	var keys []classKey
	longest := map[classKey]file.Duration{}
	for j := range jobs {
		key := keyOf(j)
		before, seen := longest[key]
		if !seen {
			keys = append(keys, key)
		}
		requested := cmp.Or(j.RequestedTime, j.TimeLimit)
		if requested == workloads.Unlimited { // it gets the time of its partition
			requested = 0
		}
		longest[key] = max(before, file.Duration(requested))
	}
	return func(yield func(Refusal) bool) {
		for _, key := range keys {
			partitions := partitionsOf(s, key)
			accepts := func(p *file.SlurmPartition) bool { return refusalsIn(s, p, key, longest[key]) == nil }
			if slices.ContainsFunc(partitions, accepts) {
				continue
			}
			for _, refusal := range refusalsIn(s, partitions[0], key, longest[key]) {
				if !yield(refusal) {
					return
				}
			}
		}
	}
}

// partitionsOf returns the partitions that a job names, else the default one.
func partitionsOf(s *file.Slurm, key classKey) (list []*file.SlurmPartition) {
	job := workloads.Job{Partition: key.partitions}
	for _, name := range job.Partitions() {
		if p := lists.Find(s.Partitions, func(p *file.SlurmPartition) bool { return p.Name == name }); p != nil {
			list = append(list, p)
		}
	}
	switch {
	case list != nil:
		return list
	case len(s.Partitions) == 0:
		return []*file.SlurmPartition{{}}
	}
	return []*file.SlurmPartition{cmp.Or(lists.Find(s.Partitions, func(p *file.SlurmPartition) bool { return p.Default }), &s.Partitions[0])}
}

// qosNamed returns a QOS without limits if the site has none of that name.
func qosNamed(s *file.Slurm, name string) *file.SlurmQOS {
	return cmp.Or(lists.Find(s.QOS, func(q *file.SlurmQOS) bool { return q.Name == name }), &file.SlurmQOS{})
}

// associationsOf returns a job's user, or an empty one, and its accounts from the nearest upwards.
func associationsOf(s *file.Slurm, key classKey, partition string) (user *file.SlurmUser, accounts []*file.SlurmAccount) {
	userIn := func(a *file.SlurmAccount, partition string) *file.SlurmUser {
		return lists.Find(a.Users, func(u *file.SlurmUser) bool { return u.Name == key.user && u.Partition == partition })
	}
	account := lists.Find(s.Accounts, func(a *file.SlurmAccount) bool {
		return a.Name == key.account || key.account == "" && cmp.Or(userIn(a, partition), userIn(a, "")) != nil
	})
	user = &file.SlurmUser{}
	if account != nil {
		user = cmp.Or(userIn(account, partition), userIn(account, ""), user)
	}
	for account != nil && !slices.Contains(accounts, account) { // the root is its own parent
		accounts = append(accounts, account)
		parent := cmp.Or(account.Parent, slurmsite.RootAccount)
		account = lists.Find(s.Accounts, func(a *file.SlurmAccount) bool { return a.Name == parent })
	}
	return user, accounts
}

func refusalsIn(s *file.Slurm, p *file.SlurmPartition, key classKey, requested file.Duration) (list []Refusal) {
	user, accounts := associationsOf(s, key, p.Name)
	defaultQOS, accountNames := user.DefaultQOS, []string{key.account, slurmsite.RootAccount}
	for _, a := range accounts {
		defaultQOS, accountNames = cmp.Or(defaultQOS, a.DefaultQOS), append(accountNames, a.Name)
	}
	qos := qosNamed(s, cmp.Or(key.qos, defaultQOS, "normal"))

	partition := "partition " + p.Name
	if p.MaxTime > 0 && requested > p.MaxTime && !slices.Contains(qos.Flags, "PartitionTimeLimit") {
		list = append(list, Refusal{"MaxTime", partition, func() { p.DefaultTime, p.MaxTime = cmp.Or(p.DefaultTime, p.MaxTime), requested }})
	}
	if owner, wall := wallLimit(qosNamed(s, p.QOS), qos, user, accounts); wall != nil && requested > *wall {
		list = append(list, Refusal{"MaxWall", owner, func() { *wall = requested }})
	}
	checkAccess := func(setting string, listed *[]string, allows bool, names ...string) {
		isOwn := func(name string) bool { return slices.Contains(names, name) }
		if len(*listed) > 0 && slices.ContainsFunc(*listed, isOwn) != allows {
			list = append(list, Refusal{setting, partition, func() { *listed = nil }})
		}
	}
	checkAccess("AllowAccounts", &p.AllowAccounts, true, accountNames...)
	checkAccess("DenyAccounts", &p.DenyAccounts, false, accountNames...)
	checkAccess("AllowQos", &p.AllowQOS, true, qos.Name)
	checkAccess("DenyQos", &p.DenyQOS, false, qos.Name)
	return list
}

// wallLimit returns the first definition of MaxWall in Slurm's hierarchy, or nil.
func wallLimit(ofPartition, ofJob *file.SlurmQOS, user *file.SlurmUser, accounts []*file.SlurmAccount) (owner string, wall *file.Duration) {
	order := []*file.SlurmQOS{ofPartition, ofJob}
	if slices.Contains(ofJob.Flags, "OverPartQOS") {
		slices.Reverse(order)
	}
	for _, q := range order {
		if q.MaxWall > 0 {
			return "QOS " + q.Name, &q.MaxWall
		}
	}
	if user.MaxWall > 0 {
		return "user " + user.Name, &user.MaxWall
	}
	for _, a := range accounts {
		if a.MaxWall > 0 {
			return "account " + a.Name, &a.MaxWall
		}
	}
	return "", nil
}
