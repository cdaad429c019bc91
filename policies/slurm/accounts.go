package slurm

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
)

// association is an account or one of its users, with its state in a run.
type association struct {
	slurmsite.Association // Usage is that up to since
	parent                *association
	isUser                bool
	used                  counter     // by the running jobs at and below it
	tested                *cycleCount // shared by the associations of one user

	since   int64
	rate    float64 // the billing of its running jobs
	running int

	// competitors are the associations that share its part of the machine. They include those below
	// an account with ParentShares.
	competitors []*association
	total       float64 // the usage at and below it, at the last calculation
	level       float64 // its shares over its usage, each as a part of its competitors'
	factor      float64 // a user's rank over the number of users
}

// below reports whether one of some accounts is the association's, or above it.
func (a *association) below(accounts []string) bool {
	for at := a; at != nil; at = at.parent {
		if slices.Contains(accounts, at.Account) {
			return true
		}
	}
	return false
}

type associationKey struct {
	account, user, partition string
	isUser                   bool
}

// accounts is the tree of associations. Floating-point products are converted explicitly, which
// keeps compilers from fusing them and so gives equal results on all processors.
type accounts struct {
	all      []*association // each parent before its children
	byKey    map[associationKey]*association
	byUser   map[string]*association // the first of each user
	users    int
	halfLife int64
	grown    bool // since the last ranking
}

func newAccounts(site *slurmsite.Site) accounts {
	t := accounts{byKey: map[associationKey]*association{}, byUser: map[string]*association{}, halfLife: site.Priority.HalfLife}
	for _, described := range site.Associations {
		var parent *association
		if described.Parent != slurmsite.None {
			parent = t.all[described.Parent]
		}
		t.add(described, parent, described.User != "")
	}
	return t
}

func (t *accounts) add(described slurmsite.Association, parent *association, isUser bool) *association {
	a := &association{Association: described, parent: parent, isUser: isUser, total: described.Usage}
	t.all, t.grown = append(t.all, a), true
	t.byKey[associationKey{a.Account, a.User, a.Partition, isUser}] = a
	if isUser {
		t.users++
		if t.byUser[a.User] == nil {
			t.byUser[a.User], a.tested = a, new(cycleCount)
		}
		a.tested = t.byUser[a.User].tested
	}
	for parent != nil && parent.ParentShares && parent.parent != nil {
		parent = parent.parent
	}
	if parent != nil && (isUser || !a.ParentShares) {
		parent.competitors = append(parent.competitors, a)
	}
	return a
}

// find returns the association of a job, and adds it if the site does not list it. A job without an
// account has the first one of its user.
func (t *accounts) find(account, user, partition string) *association {
	if first := t.byUser[user]; account == "" && first != nil {
		account = first.Account
	}
	account = cmp.Or(account, slurmsite.RootAccount)
	known := cmp.Or(t.byKey[associationKey{account, user, partition, true}], t.byKey[associationKey{account, user, "", true}])
	if known != nil {
		return known
	}
	parent := t.byKey[associationKey{account: account}]
	if parent == nil {
		parent = t.add(childOf(t.all[0], account, ""), t.all[0], false)
	}
	return t.add(childOf(parent, account, user), parent, true)
}

func childOf(parent *association, account, user string) slurmsite.Association {
	child := slurmsite.Association{Account: account, User: user, Shares: 1,
		Priority: parent.Priority, DefaultQOS: parent.DefaultQOS, Limits: slurmsite.NoLimits()}
	child.Limits.Inherit(&parent.Limits)
	return child
}

// bill starts or ends the usage of one job.
func (t *accounts) bill(a *association, billing float64, jobs int, now int64) {
	t.accrue(a, now)
	a.rate += float64(float64(jobs) * billing)
	a.running += jobs
	if a.running == 0 {
		a.rate = 0 // without the errors of rounding
	}
}

func (t *accounts) accrue(a *association, now int64) {
	elapsed := now - a.since
	if elapsed <= 0 {
		return
	}
	a.since = now
	if a.Usage == 0 && a.rate == 0 {
		return
	}
	kept, seconds := 1.0, float64(elapsed)/1e9
	if t.halfLife > 0 {
		kept = slurmcore.Halve(float64(elapsed) / float64(t.halfLife))
		seconds = float64((1-kept)*float64(t.halfLife)) / (1e9 * math.Ln2)
	}
	a.Usage = float64(a.Usage*kept) + float64(a.rate*seconds)
}

// sumUsage sets the totals as of a time that is not before the last call of bill.
func (t *accounts) sumUsage(time int64) {
	for _, a := range t.all {
		t.accrue(a, time)
		a.total = a.Usage
	}
	for _, a := range slices.Backward(t.all[1:]) {
		a.parent.total += a.total
	}
}

// rank sets the factors by Slurm's fair tree: a user of an account that has used less of its share
// than a sibling goes before every user of that sibling.
func (t *accounts) rank() {
	t.grown = false
	r := ranking{users: t.users, next: t.users, rank: t.users}
	r.visit(t.all[:1], false)
}

type ranking struct{ users, next, rank int }

// visit ranks the users below some accounts that are tied with each other.
func (r *ranking) visit(accounts []*association, tiedWithLast bool) {
	var siblings []*association
	for _, account := range accounts {
		setLevels(account)
		siblings = append(siblings, account.competitors...)
	}
	slices.SortStableFunc(siblings, func(a, b *association) int {
		return cmp.Or(cmp.Compare(b.level, a.level), batch.TrueFirst(a.isUser, b.isUser))
	})
	for i := 0; i < len(siblings); {
		a, end := siblings[i], i+1
		tied := i == 0 && tiedWithLast || i > 0 && siblings[i-1].level == a.level
		if a.isUser {
			if !tied {
				r.rank = r.next
			}
			a.factor = float64(r.rank) / float64(r.users)
			r.next--
		} else {
			for end < len(siblings) && siblings[end].level == a.level {
				end++
			}
			r.visit(siblings[i:end], tied)
		}
		i = end
	}
}

func setLevels(account *association) {
	var shares int64
	for _, a := range account.competitors {
		if !a.ParentShares {
			shares += a.Shares
		}
	}
	for _, a := range account.competitors {
		switch {
		case a.Shares == 0 && !a.ParentShares:
			a.level = 0
		case a.total == 0 || a.ParentShares:
			a.level = math.Inf(1)
		default:
			a.level = float64(a.Shares) / float64(shares) / (a.total / account.total)
		}
	}
}
