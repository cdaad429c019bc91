package kube

import (
	"slices"
	"strings"
	"testing"
)

func TestWhichResourceQuotaRefusesAPod(t *testing.T) {
	const gpus = "requests.nvidia.com/gpu"
	const template = "template: {spec: {priorityClassName: low, containers: [{name: c, resources: {requests: {cpu: 1}, limits: {cpu: 4, nvidia.com/gpu: 8}}}]}}"
	job := servedObject("batch/v1", "Job", "parallelism: 4, completions: 4, completionMode: Indexed, "+template+"}, status: {startTime: '2026-03-02T08:00:00Z'")
	partial := job + podsInStates("RRR", ownedByJob, "")
	group := podsInStates("GG", "labels: {"+groupLabel+": j}, annotations: {"+groupTotal+": '4'}", "")
	ofClass := func(name string) string {
		return "scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [" + name + "]}]}"
	}

	// YuniKorn has three of the four placeholders.
	const application = "labels: {applicationId: j}, annotations: {yunikorn.apache.org/task-group-name: g, "
	const taskGroups = `yunikorn.apache.org/task-groups: '[{"name": "g", "minMember": 4, "minResource": {"nvidia.com/gpu": "8"}}]'`
	_, waiting, _ := strings.Cut(podsInStates("WWWW", application+taskGroups+"}", "schedulerName: yunikorn"), "--- {apiVersion: v1, kind: Pod")
	waiting = strings.NewReplacer("name: p", "name: w", "uid: p", "uid: w").Replace("--- {apiVersion: v1, kind: Pod" + waiting)
	reserving := waiting + podsInStates("RRR", application+taskGroups+", yunikorn.apache.org/placeholder: 'true'}", "schedulerName: yunikorn")

	type limit struct {
		key                 string
		most, used, request float64
	}
	for name, c := range map[string]struct {
		objects, hard, scope, used string
		want                       limit
	}{
		"by its status":       {partial, gpus + ": 32", "", gpus + ": 25", limit{gpus, 32, 25, 8}},
		"by its pods":         {partial, gpus + ": 31", "", "", limit{gpus, 31, 24, 8}},
		"with room":           {partial, gpus + ": 32", "", gpus + ": 24", limit{}},
		"a key of no effect":  {partial, "limits.nvidia.com/gpu: 1", "", "limits.nvidia.com/gpu: 0", limit{}},
		"no number":           {partial, gpus + ": many", "", "", limit{}},
		"GPUs go first":       {partial, "pods: 3, " + gpus + ": 24", "", "", limit{gpus, 24, 24, 8}},
		"pods":                {partial, "pods: 3", "", "pods: 3", limit{"pods", 3, 3, 1}},
		"CPUs":                {partial, "cpu: 3500m", "", "cpu: 3", limit{"cpu", 3.5, 3, 1}},
		"limits of CPUs":      {partial, "limits.cpu: 14", "", "limits.cpu: 12", limit{"limits.cpu", 14, 12, 4}},
		"its class":           {partial, gpus + ": 24", ofClass("low"), gpus + ": 24", limit{gpus, 24, 24, 8}},
		"another class":       {partial, gpus + ": 24", ofClass("high"), gpus + ": 24", limit{}},
		"another scope":       {partial, gpus + ": 24", "scopes: [Terminating]", gpus + ": 24", limit{}},
		"all its pods exist":  {job + podsInStates("RRRW", ownedByJob, ""), gpus + ": 32", "", "", limit{}},
		"no pod":              {job + podsInStates("R", "", ""), gpus + ": 8", "", "", limit{gpus, 8, 8, 8}},
		"a group of pods":     {group, gpus + ": 16", "", "", limit{gpus, 16, 16, 8}},
		"absent placeholders": {reserving, gpus + ": 56", "", gpus + ": 56", limit{gpus, 56, 56, 8}},
	} {
		quota := servedObject("v1", "ResourceQuota", "hard: {"+c.hard+"}, "+c.scope+"}, status: {used: {"+c.used+"}")
		demand, _ := demandOfText(t, c.objects+quota)
		named := slices.Concat(demand.Present.Gangs, demand.Present.Waits)
		if len(named) != 1 {
			t.Errorf("%s: named = %v, want one job", name, named)
			continue
		}

		var got limit
		for _, o := range named[0].Obstacles {
			got = limit{o.Field, o.Limit.Most, o.Limit.Used, o.Limit.Request}
		}
		if got != c.want {
			t.Errorf("%s: limit = %+v, want %+v", name, got, c.want)
		}
	}
}
