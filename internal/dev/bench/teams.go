package main

import (
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// movedGPUs is the quota that the gate's change moves from the largest team to the next.
const movedGPUs = 64

// worksOfManyTeams returns sites whose teams wait for their quotas beside free GPUs. A command runs in a folder
// below the one with the files of logOfTeams.
func worksOfManyTeams() []work {
	const nodes = " --nodes 128x16x8"
	const check = "check" + nodes + " --before ../before.yaml --after ../after.yaml --trace"
	const plan = "plan" + nodes + " --quotas ../quotas.csv --policy kueue -o brief"

	list := []work{
		{name: "teams-150", scenario: independentTeams(150)},
		{name: "teams-100/check", log: logOfTeams, command: strings.Fields(check)},
		{name: "teams-100/plan", log: logOfTeams, command: strings.Fields(plan)},
	}
	for _, policy := range []string{"volcano", "yunikorn", "backfill", "slurm"} {
		list = append(list, work{name: "teams-150/" + policy, scenario: independentTeams(150), policy: policy})
	}
	return list
}

// independentTeams gives each team 160 jobs, eight nodes and a hard quota of 32 GPUs.
func independentTeams(teams int) source {
	return func(string) (string, error) {
		var queues, jobs strings.Builder
		for team := range teams {
			fmt.Fprintf(&queues, "- {name: t%d, quota: {gpu: 32}}\n", team)
			for _, gpus := range []int{1, 2, 4, 8} {
				const job = "  - {id: t%[1]dg%[2]d, queue: t%[1]d, gpus: %[2]d, count: 40, submit: %d, submitEvery: %d, duration: %d}\n"
				fmt.Fprintf(&jobs, job, team, gpus, 301*gpus+37*team, 3600+gpus+7*team, 8200+53*gpus+team)
			}
		}
		return fmt.Sprintf(header+"cluster: {synthetic: {racks: %d, hosts: 8, gpus: 8}}\nqueues:\n%sworkload:\n  jobs:\n%s"+
			"policies: [gang]\ntiming: kubernetes\n", teams, &queues, &jobs), nil
	}
}

// logOfTeams returns a made-up log of 12,000 jobs from 100 teams. It writes their quotas as a table, and as Kueue's
// manifests before and after a change.
func logOfTeams(dir string) (string, error) {
	const path = "testdata/works/teams-100-quotas.csv"
	table, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	rows, err := csv.NewReader(strings.NewReader(string(table))).ReadAll()
	if err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}

	before, after := flavorManifest, flavorManifest
	changes := map[string]int{"team0": -movedGPUs, "team1": movedGPUs}
	for _, row := range rows[1:] {
		team := row[0]
		gpus, err := strconv.Atoi(row[1])
		if err != nil {
			return "", fmt.Errorf("%s: %w", path, err)
		}
		before += fmt.Sprintf(queueManifests, team, gpus)
		after += fmt.Sprintf(queueManifests, team, gpus+changes[team])
	}

	for name, text := range map[string]string{"quotas.csv": string(table), "before.yaml": before, "after.yaml": after} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			return "", err
		}
	}
	return filepath.Abs("testdata/works/teams-100.csv.gz")
}

const flavorManifest = `apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata: {name: gpu}
`

// queueManifests takes the name of a team and its GPUs.
const queueManifests = `---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata: {name: %[1]s}
spec:
  namespaceSelector: {}
  resourceGroups:
  - coveredResources: [cpu, memory, nvidia.com/gpu]
    flavors:
    - name: gpu
      resources:
      - {name: cpu, nominalQuota: 1M}
      - {name: memory, nominalQuota: 4Pi}
      - {name: nvidia.com/gpu, nominalQuota: %[2]d}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata: {name: %[1]s, namespace: %[1]s}
spec: {clusterQueue: %[1]s}
`
