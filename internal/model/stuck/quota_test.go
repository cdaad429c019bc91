package stuck

import (
	"reflect"
	"slices"
	"testing"
)

func TestApplyQuotas(t *testing.T) {
	const resource = "nvidia.com/gpu"
	job := func(name string, has, lacks int) *Job {
		request := Amounts{resource: 8000}
		bound := slices.Repeat([]Pod{{Node: "n", Requests: request}}, has)
		return &Job{Name: name, Bound: bound, Absent: []AbsentPods{{Count: lacks, Requests: request}}, NeedsAbsent: lacks}
	}
	elastic := job("lab/a", 4, 1)
	elastic.Absent = append(elastic.Absent, AbsentPods{Count: 1})

	for name, c := range map[string]struct {
		jobs []*Job
		want *FullQuota // of the first, under a limit of 32 GPUs
	}{
		"too large":             {[]*Job{job("lab/a", 4, 1)}, &FullQuota{Needs: 40}},
		"beside a whole job":    {[]*Job{job("lab/a", 2, 2), job("pod lab/b", 2, 0)}, &FullQuota{Needs: 32, Users: []string{"pod lab/b"}}},
		"split":                 {[]*Job{job("lab/a", 2, 2), job("lab/b", 1, 2), job("lab/c", 1, 0)}, &FullQuota{32, []string{"lab/b"}, true}},
		"waiting helps":         {[]*Job{job("lab/a", 1, 1), job("lab/b", 1, 1), job("lab/c", 2, 0)}, &FullQuota{16, []string{"lab/c", "lab/b"}, false}},
		"one more pod fits":     {[]*Job{job("lab/a", 3, 2)}, nil},
		"another namespace":     {[]*Job{job("lab/a", 2, 2), job("other/b", 2, 0)}, nil},
		"a smaller pod will do": {[]*Job{elastic}, nil},
	} {
		ApplyQuotas(c.jobs, []QuotaLimit{{Namespace: "lab", Resource: resource, Hard: 32000}})
		if got := c.jobs[0].FullQuota; !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
