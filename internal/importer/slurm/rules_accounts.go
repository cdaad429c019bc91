package slurm

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// enforcesLimits assumes that a site whose configuration is unknown applies the limits that it sets.
func (m *ruleImport) enforcesLimits() bool {
	const key = "AccountingStorageEnforce"
	if _, given := m.Config[strings.ToLower(key)]; !given {
		return true
	}
	return slices.ContainsFunc(list(m.setting(key)), func(word string) bool {
		return word == "limits" || word == "safe" || word == "all"
	})
}

// timeLimits holds the limits that count time or pending jobs.
var timeLimits = []string{"GrpTRESMins", "GrpSubmit", "GrpWall", "GrpJobsAccrue", "MaxTRESMins", "MinPrioThreshold"}

func (m *ruleImport) limits(e slurm.Entry, owner string) file.SlurmLimits {
	m.lacksIfSet(e, owner, timeLimits...)
	return file.SlurmLimits{
		GrpTRES:        m.tres(e, owner, "GrpTRES"),
		GrpJobs:        number[int64](m, e, "GrpJobs"),
		MaxTRES:        m.tres(e, owner, "MaxTRES", "MaxTRESPerJob"),
		MaxTRESPerNode: m.tres(e, owner, "MaxTRESPerNode"),
		MaxWall:        file.Or(m.span(e, "MaxWall"), 0),
		GrpTRESRunMins: m.runMinutes(e, owner, "GrpTRESRunMins"),
	}
}

func (m *ruleImport) runMinutes(e slurm.Entry, owner string, fields ...string) file.SlurmTRES {
	if get(e, fields...) != "" && m.setting("PriorityType") == "priority/basic" {
		m.lacks(fields[0]+" under priority/basic, which lowers the minutes only when a job ends", owner)
	}
	return m.tres(e, owner, fields...)
}

func (m *ruleImport) qosList() {
	for _, e := range m.QOS {
		q := file.SlurmQOS{Name: get(e, "Name"), Priority: file.Or(number[uint32](m, e, "Priority"), 0)}
		owner := "QOS " + q.Name
		for _, flag := range list(get(e, "Flags")) {
			if slices.Contains(file.SlurmQOSFlags, flag) {
				q.Flags = append(q.Flags, flag)
			} else if flag != "DenyOnLimit" && flag != "Relative" { // a job that was denied is not in the log
				m.lacks("Flags="+flag, owner)
			}
		}
		if value := get(e, "UsageFactor"); value != "" {
			factor, err := strconv.ParseFloat(value, 64)
			if err != nil || !(factor >= 0 && factor < 1e9) {
				m.fail(e, "UsageFactor", fmt.Errorf("%s: expected a number from 0", decode.Quote(value)))
			}
			q.UsageFactor = unless(&factor, 1)
		}
		q.Preempt = lists.Filter(list(get(e, "Preempt")), func(name string) bool { return name != q.Name && m.hasQOS(name) })
		q.PreemptMode = m.preemptMode(e, owner)
		q.PreemptExemptTime = m.span(e, "PreemptExemptTime")
		q.GraceTime = file.Or(m.span(e, "GraceTime"), 0)
		if slices.Contains(list(get(e, "Flags")), "Relative") { // its limits on resources are percentages
			m.lacks("limits of a QOS with Flags=Relative", owner)
		} else if m.enforcesLimits() {
			q.SlurmLimits = m.limits(e, owner)
			q.MaxTRESPerUser = m.tres(e, owner, "MaxTRESPU", "MaxTRESPerUser")
			q.MaxJobsPerUser = number[int64](m, e, "MaxJobsPU", "MaxJobsPerUser")
			q.MaxTRESPerAccount = m.tres(e, owner, "MaxTRESPA", "MaxTRESPerAccount")
			q.MaxJobsPerAccount = number[int64](m, e, "MaxJobsPA", "MaxJobsPerAccount")
			q.MaxTRESRunMinsPerUser = m.runMinutes(e, owner, "MaxTRESRunMinsPU", "MaxTRESRunMinsPerUser")
			q.MaxTRESRunMinsPerAccount = m.runMinutes(e, owner, "MaxTRESRunMinsPA", "MaxTRESRunMinsPerAccount")
			m.lacksIfSet(e, owner, "UsageThres", "MinTRES", "MaxSubmitPU", "MaxSubmitPA", "MaxJobsAccruePU", "MaxJobsAccruePA", "LimitFactor")
		}
		m.out.QOS = append(m.out.QOS, q)
	}
	if !m.enforcesLimits() && len(m.QOS)+len(m.Associations) > 0 {
		m.notices = append(m.notices, notice.KindNotImported.Note("unenforced-limits", "limits, which AccountingStorageEnforce does not enforce"))
	}
}

func (m *ruleImport) hasQOS(name string) bool {
	return slices.ContainsFunc(m.QOS, func(e slurm.Entry) bool { return get(e, "Name") == name })
}

// ofThisCluster drops the rows of other clusters that share the database.
func (m *ruleImport) ofThisCluster(rows []slurm.Entry) []slurm.Entry {
	name := m.setting("ClusterName")
	return slices.DeleteFunc(slices.Clone(rows), func(e slurm.Entry) bool {
		own := get(e, "Cluster")
		if own != "" && name == "" {
			name = own
		}
		return own != "" && !strings.EqualFold(own, name)
	})
}

func (m *ruleImport) accounts() {
	position := map[string]int{}
	own := m.ofThisCluster(m.Associations)
	if len(own) == 0 && len(m.Associations) > 0 {
		m.lacks("associations, since none is of the cluster "+m.setting("ClusterName"), "")
	}
	for _, e := range own {
		name, user := get(e, "Account"), get(e, "User")
		if _, listed := position[name]; !listed {
			position[name] = len(m.out.Accounts)
			m.out.Accounts = append(m.out.Accounts, file.SlurmAccount{Name: name})
		}
		account := &m.out.Accounts[position[name]]
		if user != "" {
			u := file.SlurmUser{Name: user, Partition: get(e, "Partition")}
			u.SlurmAssociation, u.SlurmLimits = m.association(e, "user "+user)
			account.Users = append(account.Users, u)
			continue
		}
		account.SlurmAssociation, account.SlurmLimits = m.association(e, "account "+name)
		account.Parent = get(e, "ParentName", "ParName")
		if account.Parent == "" && name != slurmsite.RootAccount {
			m.lacks("tree of accounts, since the associations have no ParentName", "")
		}
	}
	for i := range m.out.Accounts {
		account := &m.out.Accounts[i]
		_, listed := position[account.Parent]
		if !listed && account.Parent != "" && account.Parent != slurmsite.RootAccount {
			m.lacks("parent accounts that the associations omit", account.Parent)
		}
		if !listed || account.Parent == slurmsite.RootAccount {
			account.Parent = ""
		}
	}
}

func (m *ruleImport) association(e slurm.Entry, owner string) (a file.SlurmAssociation, limits file.SlurmLimits) {
	a.ParentShares = get(e, "Share", "FairShare") == "parent"
	if !a.ParentShares {
		a.Shares = unless(number[uint32](m, e, "Share", "FairShare"), 1)
	}
	a.Priority = number[uint32](m, e, "Priority")
	if name := get(e, "DefQOS", "DefaultQOS"); m.hasQOS(name) {
		a.DefaultQOS = name
	}
	if m.enforcesLimits() {
		limits = m.limits(e, owner)
		a.MaxJobs = number[int64](m, e, "MaxJobs")
		m.lacksIfSet(e, owner, "MaxSubmit", "MaxJobsAccrue")
	}
	return a, limits
}
