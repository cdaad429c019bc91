package cli

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// A madeUpSite is a cluster of six nodes with eight GPUs each, whose dump comes from a small scheduler of its own. That scheduler
// spreads pods, and binds them one by one. With admitsWhole, it packs them and starts only whole jobs, as the first Kueue does.
type madeUpSite struct {
	admitsWhole bool
	seed        uint64

	podSpec  map[string]string // by team: further fields of its pods, each with a comma after it
	requests string            // further requests of each GPU pod, each with a comma before it
	pull     map[string]int    // by team: the minutes from the binding of a pod to its start; default: 1
	node     func(i int) (labels, spec string)
}

type madeUpJob struct {
	team, name   string
	pods, gpus   int
	submit, run  int   // in minutes
	bound, nodes []int // of the pods that have a node
	start, end   int
}

const madeUpNodes = 6

func (s madeUpSite) jobs() []*madeUpJob {
	r := rand.New(rand.NewPCG(s.seed, 1))
	var jobs []*madeUpJob
	for i, at := 0, 0; i < 110; i++ {
		at += r.IntN(170)
		j := &madeUpJob{team: "research", pods: 1, gpus: 1 + r.IntN(2), submit: at, run: 60 + r.IntN(480)}
		switch i % 9 {
		case 2, 6:
			j.team, j.pods, j.gpus, j.run = "vision", 2, 8, 60+r.IntN(300)
		case 4:
			j.team, j.pods, j.gpus, j.run = "pretrain", 4, 8, 120+r.IntN(480)
		}
		j.name = fmt.Sprintf("%s-%03d", j.team, i)
		jobs = append(jobs, j)
	}

	free := slices.Repeat([]int{8}, madeUpNodes)
	for now, ended := 0, 0; ended < len(jobs); now++ {
		for _, j := range jobs {
			if j.end == now && len(j.nodes) == j.pods {
				ended++
				for _, node := range j.nodes {
					free[node] += j.gpus
				}
			}
		}
		for _, j := range jobs {
			if j.submit <= now && len(j.nodes) < j.pods {
				s.bind(j, free, now)
			}
		}
	}
	return jobs
}

func (s madeUpSite) bind(j *madeUpJob, free []int, now int) {
	room := 0
	for _, gpus := range free {
		room += gpus / j.gpus
	}
	for ; room > 0 && len(j.nodes) < j.pods && (!s.admitsWhole || room >= j.pods-len(j.nodes)); room-- {
		best := -1
		for node, gpus := range free {
			if gpus >= j.gpus && (best < 0 || gpus != free[best] && gpus < free[best] == s.admitsWhole) {
				best = node
			}
		}
		free[best] -= j.gpus
		j.nodes, j.bound = append(j.nodes, best), append(j.bound, now)
	}
	if len(j.nodes) == j.pods {
		j.start = now + cmp.Or(s.pull[j.team], 1)
		j.end = j.start + j.run
	}
}

func (s madeUpSite) at(minute int) string {
	first := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	if s.admitsWhole {
		first = first.AddDate(0, 0, 14)
	}
	return first.Add(time.Duration(minute) * time.Minute).Format(time.RFC3339)
}

// dump returns the objects, and some further ones, as YAML.
func (s madeUpSite) dump(further ...string) string {
	var objects []string
	for i := range madeUpNodes {
		var labels, spec string
		if s.node != nil {
			labels, spec = s.node(i)
		}
		objects = append(objects, fmt.Sprintf(`{apiVersion: v1, kind: Node, metadata: {name: gpu-%d, labels: {kubernetes.io/hostname: gpu-%[1]d, kubernetes.io/os: linux%s}}, spec: {%s},
 status: {allocatable: {nvidia.com/gpu: 8, rdma/hca: 64, cpu: 96, memory: 1Ti, pods: 110}, conditions: [{type: Ready, status: "True"}]}}`, i, labels, spec))
	}
	for _, j := range s.jobs() {
		objects = append(objects, s.objectsOf(j)...)
	}
	return strings.Join(append(objects, further...), "\n---\n") + "\n"
}

func (s madeUpSite) objectsOf(j *madeUpJob) []string {
	spec := fmt.Sprintf("%srestartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: %d, nvidia.com/gpu: %d%s}}}]",
		s.podSpec[j.team], 8*j.gpus, j.gpus, s.requests)
	owner := fmt.Sprintf("ownerReferences: [{apiVersion: batch/v1, kind: Job, name: %s, controller: true}]", j.name)
	created, label := j.submit, ""
	if s.admitsWhole {
		created, label = j.bound[0], ", labels: {kueue.x-k8s.io/queue-name: default}"
	}

	objects := []string{fmt.Sprintf(`{apiVersion: batch/v1, kind: Job, metadata: {name: %s, namespace: %q, creationTimestamp: %q%s},
 spec: {parallelism: %d, completions: %[5]d, template: {spec: {%s}}},
 status: {startTime: %q, completionTime: %q, succeeded: %[5]d, conditions: [{type: Complete, status: "True", lastTransitionTime: %[8]q}]}}`,
		j.name, j.team, s.at(j.submit), label, j.pods, spec, s.at(created), s.at(j.end))}
	for i, node := range j.nodes {
		objects = append(objects, fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {name: %s-%d, namespace: %q, creationTimestamp: %q, %s},
 spec: {nodeName: gpu-%d, %s},
 status: {phase: Succeeded, startTime: %q, containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: %q, finishedAt: %q}}}]}}`,
			j.name, i, j.team, s.at(created), owner, node, spec, s.at(j.bound[i]), s.at(j.bound[i]+cmp.Or(s.pull[j.team], 1)), s.at(j.end)))
	}
	if !s.admitsWhole {
		return objects
	}
	return append(objects, fmt.Sprintf(`{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-%s, namespace: %q, creationTimestamp: %q, %s},
 spec: {queueName: default, podSets: [{name: main, count: %d, template: {spec: {%s}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: %q},
  {type: PodsReady, status: "True", lastTransitionTime: %q}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: %q}]}}`,
		j.name, j.team, s.at(j.submit), owner, j.pods, spec, s.at(created), s.at(j.start), s.at(j.end)))
}

// The manual's dumps are this site before and after it has applied the advice. GANGPLAN_UPDATE=1 rewrites them.
func TestTheDumpsOfTheManualAreThoseOfTheMadeUpSite(t *testing.T) {
	guides, err := filepath.Abs("../../../docs/guides")
	if err != nil {
		t.Fatal(err)
	}
	const head = "# This dump is made up, and has only the fields that gangplan reads.\n"
	before := madeUpSite{}.dump()
	adviseOn(t, before)
	var ofKueue []string
	for _, name := range []string{"1-configuration", "2-queues", "3-namespaces/pretrain", "3-namespaces/research", "3-namespaces/vision"} {
		text, _, _ := strings.Cut(read(t, "advice/kueue/"+name+".yaml"), "# written by gangplan")
		ofKueue = append(ofKueue, strings.TrimSpace(text))
	}

	for folder, want := range map[string]string{"dump": head + before, "dump-after": head + madeUpSite{admitsWhole: true, seed: 1}.dump(ofKueue...)} {
		path := filepath.Join(guides, folder, "cluster.yaml")
		if os.Getenv("GANGPLAN_UPDATE") != "" {
			write(t, path, want)
		}
		if read(t, path) != want {
			t.Errorf("%s is not the dump of the made-up site: rewrite it with GANGPLAN_UPDATE=1", path)
		}
	}
}
