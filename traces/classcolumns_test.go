package traces

import (
	"strings"
	"testing"
)

func TestTheClassesOfWorkloadsAndOfPodsHaveTheirColumns(t *testing.T) {
	for _, c := range []struct {
		header, given string // the cells are a and b; given is the user's column for priority_class
		want          [2]string
	}{
		{"workload_priority_class,priority_class_name", "", [2]string{"a", "b"}},
		{"priority_class,workloadPriorityClass", "", [2]string{"b", "a"}},
		{"priority_class,priorityClassName", "", [2]string{"a", "b"}},
		{"pod_priority_class,priority_class", "", [2]string{"b", "a"}},
		{"priority_class_name,remark", "", [2]string{"a", ""}},
		{"workload_priority_class_name,priority", "", [2]string{"a", "b"}},
		{"priority_class,priority", "", [2]string{"a", ""}},
		{"tier,priority_class_name", "tier", [2]string{"a", "b"}},
		{"workload_priority_class,priority_class_name", "priority_class_name", [2]string{"b", ""}},
		{"workload_priority_class,priority_class_name", "none", [2]string{}},
	} {
		options := Options{}
		if c.given != "" {
			options.Columns = map[string]string{classField: c.given}
		}
		trace, err := Read(strings.NewReader("submit_hours,duration_hours,gpus,"+c.header+"\n0,1,8,a,b\n1,1,8,a,b\n"), "log.csv", "", options)
		if err != nil {
			t.Fatal(err)
		}
		if got := [2]string{trace.Jobs[0].PriorityClass, trace.Jobs[0].PodPriorityClass}; got != c.want {
			t.Errorf("%s with priority_class=%s: classes = %q, want %q", c.header, c.given, got, c.want)
		}
	}
}

func TestNoTextOfAClassIsRefused(t *testing.T) {
	trace := readWithTiers(t, "submit_hours,duration_hours,gpus,workload_priority_class,priority_class_name\n0,1,8,a,b\n1,1,8,a\tb,c\x1bd\n")
	if j := &trace.Jobs[1]; j.PriorityClass != "a\uFFFDb" || j.PodPriorityClass != "c\uFFFDd" {
		t.Errorf("classes = %q and %q, want each with a replacement character", j.PriorityClass, j.PodPriorityClass)
	}
}
