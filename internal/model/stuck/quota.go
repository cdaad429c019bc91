package stuck

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/topology"
)

// The API server refuses a pod beyond a ResourceQuota before any scheduler sees it, so this file needs no model of one.

// mostQuotaUsers bounds the jobs that a FullQuota lists.
const mostQuotaUsers = 4

// A QuotaLimit is one entry in spec.hard of a ResourceQuota, in the units of Amounts.
type QuotaLimit struct {
	Namespace, Name string
	Key             string // such as requests.nvidia.com/gpu
	Resource        string
	IsOnLimits      bool // it counts the limits of containers, and not their requests
	Hard            int64
	Used            *int64   // from its status; nil without one
	PriorityClasses []string // of the only pods that it counts; nil if it has no scope
}

// AbsentPods are equal pods of a job that do not exist.
type AbsentPods struct {
	Count            int
	Requests, Limits Amounts
	PriorityClass    string
}

// A FullQuota says more about the ResourceQuota that is a job's first obstacle.
type FullQuota struct {
	// Needs is the least that the job's minimum of pods takes, in the units of the obstacle's limit.
	Needs float64 `json:"job_needs"`
	// Users are the other jobs with the largest shares.
	Users []string `json:"largest_users,omitempty"`
	// IsSplit says that no refused job would get all its pods, even if all jobs ended that have theirs. Users then has
	// only refused jobs.
	IsSplit bool `json:"is_split,omitempty"`
}

// A quotaShare is what one job has and lacks of a QuotaLimit.
type quotaShare struct {
	job      *Job
	has      int64
	pending  int64 // the part of has for pods without a node
	optional int64 // the part of has for pods that it works without
	lacks    int64
	next     int64 // the largest pod in lacks
}

// ApplyQuotas gives each job the first limit that has no room for a pod which the job needs and lacks.
func ApplyQuotas(jobs []*Job, limits []QuotaLimit) {
	_, byNamespace := lists.Keyed(jobs, func(j *Job) string { return namespaceOf(j.Name) })
	for _, limit := range limits {
		limit.apply(byNamespace[limit.Namespace])
	}
}

func (q QuotaLimit) apply(jobs []*Job) {
	// 1. The API server decides by the quota's status. Without one, the pods of the dump show the use.
	if q.Used == nil && !q.countsAllRequests() {
		return
	}
	shares := lists.Map(jobs, q.shareOf)
	slices.SortStableFunc(shares, func(a, b quotaShare) int { return cmp.Compare(b.has, a.has) })
	used := sumOfShares(shares)
	if q.Used != nil {
		used = *q.Used
	}

	// 2. A job is refused if one pod does not fit. If only their sum does not, something else has kept the first away.
	refused := lists.Filter(shares, func(s quotaShare) bool { return s.next > 0 && used+s.next > q.Hard })

	// 3. Refused jobs keep what they have. If the rest completes none of them, waiting does not help.
	hasSome := func(s quotaShare) bool { return s.has > 0 }
	users, partial := lists.Filter(shares, hasSome), lists.Filter(refused, hasSome)
	rest := q.Hard - sumOfShares(partial)
	isSplit := len(partial) > 1 && !slices.ContainsFunc(partial, func(s quotaShare) bool { return s.lacks <= rest })

	// 4. Each refused job gets the limit as its first obstacle.
	for _, s := range refused {
		if s.job.FullQuota != nil {
			continue
		}
		full := &FullQuota{Needs: q.inUnits(s.has - s.optional + s.lacks), Users: othersAmong(users, s.job)}
		if isSplit && hasSome(s) {
			full.IsSplit = true
			full.Users = othersAmong(partial, s.job)
		}
		s.job.FullQuota = full
		s.job.Obstacles = append([]obstacle.Obstacle{q.obstacle(used, s.next, users)}, s.job.Obstacles...)
	}
}

// countsAllRequests reports whether a snapshot shows what each pod that exists takes of the limit.
func (q QuotaLimit) countsAllRequests() bool { return !q.IsOnLimits && q.PriorityClasses == nil }

func (q QuotaLimit) shareOf(j *Job) quotaShare {
	s := quotaShare{job: j}
	if q.countsAllRequests() {
		for _, p := range slices.Concat(j.Bound, j.Waiting) {
			amount := p.Requests[q.Resource]
			s.has += amount
			if p.Node == "" {
				s.pending += amount
			}
			if p.IsOptional || p.State == Terminating {
				s.optional += amount
			}
		}
	}

	// A job that needs only some of its absent pods may get by with the smallest.
	smallestFirst := func(a, b AbsentPods) int { return cmp.Compare(q.charge(a), q.charge(b)) }
	needed := j.NeedsAbsent
	for _, pods := range slices.SortedStableFunc(slices.Values(j.Absent), smallestFirst) {
		count := min(needed, pods.Count)
		if count > 0 {
			s.next = q.charge(pods)
			s.lacks += int64(count) * s.next
			needed -= count
		}
	}
	return s
}

// charge returns what one of some pods would take of the limit.
func (q QuotaLimit) charge(pods AbsentPods) int64 {
	switch {
	case q.PriorityClasses != nil && !slices.Contains(q.PriorityClasses, pods.PriorityClass):
		return 0
	case q.IsOnLimits:
		return pods.Limits[q.Resource]
	}
	return pods.Requests[q.Resource]
}

func sumOfShares(shares []quotaShare) int64 {
	return lists.Sum(lists.Map(shares, func(s quotaShare) int64 { return s.has }))
}

// othersAmong returns the names of the first few jobs but one.
func othersAmong(shares []quotaShare, but *Job) (names []string) {
	for _, s := range shares {
		if s.job != but && len(names) < mostQuotaUsers {
			names = append(names, s.job.Name)
		}
	}
	return names
}

func (q QuotaLimit) obstacle(used, request int64, users []quotaShare) obstacle.Obstacle {
	limit := &obstacle.Limit{Resource: q.Resource, Most: q.inUnits(q.Hard), Used: q.inUnits(used), Request: q.inUnits(request), FlavorIndex: -1}
	if labels.IsGPU(q.Resource) {
		limit.Resource = "gpu"
	}
	for _, s := range users {
		if s.pending > 0 {
			limit.Booked = min(limit.Used, limit.Booked+q.inUnits(s.pending))
			limit.BookedBy = append(limit.BookedBy, s.job.Name)
		}
	}
	return obstacle.Obstacle{Rule: obstacle.AtLimit, Object: "ResourceQuota " + q.Name, Field: q.Key, Limit: limit}
}

// inUnits converts from the units of Amounts to those of an obstacle.Limit.
func (q QuotaLimit) inUnits(amount int64) float64 {
	if q.Resource == "cpu" || labels.IsAccelerator(q.Resource) {
		return float64(amount) / topology.Milli
	}
	return float64(amount)
}
