package advise

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/launch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// packed returns an edit with the parameters by which a policy packs, or nil if it packs already.
func packed(s *setup) *edit {
	e := &edit{text: "Pack pods onto the fullest nodes, so that whole nodes stay free for large pods."}
	params, _ := s.policy().Declaration.Packed(s.policy().Params)
	e.setParams(s.policy().Params, params)
	return e.orNil()
}

func packWithKubeScheduler(s *setup) *edit {
	e := packed(s)
	if e == nil {
		return nil
	}
	e.write(kubeSchedulerFile, `# Merge this into the profile that schedules the jobs, and restart kube-scheduler. Where the provider
# manages kube-scheduler, run a second one. The scores of the other plugins keep their default weights.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- schedulerName: default-scheduler
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: MostAllocated
        resources:
        - {name: %s, weight: 5}
        - {name: cpu, weight: 1}
        - {name: memory, weight: 1}`, strconv.Quote(s.gpuResource()))
	return e
}

func (s *setup) gpuResource() string { return cmp.Or(s.GPUResource, topology.GPU.String()) }

// object is a Kubernetes object, or a part of one.
type object map[string]any

func (o object) String() string {
	data, err := json.Marshal(o)
	if err != nil {
		panic("advise: an object cannot be written: " + err.Error())
	}
	return string(data)
}

// patch writes a command that merges fields into the spec of one of Kueue's objects.
func (e *edit) patch(resource, name string, spec object) {
	e.write(kueueFile, "%s", launch.ShellLine([]string{"kubectl", "patch", "--type", "merge",
		"--patch", object{"spec": spec}.String(), "--", resource + ".kueue.x-k8s.io", name}))
}

// create writes a command that creates one of Kueue's objects, or sets these fields of an existing one.
func (e *edit) create(s *setup, kind, name string, spec object) {
	version := "v1beta2"
	switch {
	case s.hasV1beta2():
	case kind == "Topology":
		version = "v1alpha1"
	default:
		version = "v1beta1"
	}
	whole := object{"apiVersion": "kueue.x-k8s.io/" + version, "kind": kind, "metadata": object{"name": name}, "spec": spec}
	e.write(kueueFile, "%s |\n  kubectl apply --server-side --force-conflicts -f -", launch.ShellLine([]string{"printf", "%s", whole.String()}))
}

func (s *setup) hasV1beta2() bool {
	return cmp.Or(s.policy().Params["version"], s.file.Kueue) != "0.13"
}

func (s *setup) cohortField() string {
	if s.hasV1beta2() {
		return "cohortName"
	}
	return "cohort"
}

// defaultFlavor stands for all nodes in the objects of a scenario without flavors.
const defaultFlavor = "default"

func admitWithKueue(s *setup) *edit {
	if s.policy().Name != "per-pod" {
		return nil
	}
	e := &edit{text: "Admit each job whole, against the quota of its queue, with Kueue."}
	e.set("gang", "policies[0].name")
	if _, given := s.policy().Params["preemption"]; given {
		e.set("null", "policies[0].preemption")
	}
	e.setParam("podPreemption", s.param("preemption")) // kube-scheduler stays as it is
	e.write(kueueFile, "# Install Kueue first. Each job then needs the label kueue.x-k8s.io/queue-name, with the name of a\n"+
		"# LocalQueue in its namespace that points to its ClusterQueue.")
	if s.file.Flavors != nil {
		e.write(kueueFile, "# The flavors and queues are those of the scenario.")
		return e
	}
	e.create(s, "ResourceFlavor", defaultFlavor, object{})
	for i := range s.Config.Queues {
		e.create(s, "ClusterQueue", s.Config.Queues[i].Name, s.clusterQueueSpec(i))
	}
	if len(s.file.Queues) > 0 {
		e.write(kueueFile, "# Add any limits, weights and preemption rules that the queues of scenario.yaml have.")
	}
	return e
}

// clusterQueueSpec returns the quota, cohort and strategy of the i-th queue of a scenario without flavors.
func (s *setup) clusterQueueSpec(i int) object {
	q := &s.Config.Queues[i]
	var covered []string
	var resources []object
	for r := range topology.NumResources {
		if !q.Covers[r] {
			continue
		}
		name, amount := r.String(), strconv.FormatInt(q.Nominal[r], 10)
		if r == topology.GPU || r == topology.CPU {
			amount = strconv.FormatFloat(float64(q.Nominal[r])/topology.Milli, 'f', -1, 64)
		}
		if r == topology.GPU {
			name = s.gpuResource()
		}
		covered, resources = append(covered, name), append(resources, object{"name": name, "nominalQuota": amount})
	}
	spec := object{"namespaceSelector": object{},
		"resourceGroups": []object{{"coveredResources": covered, "flavors": []object{{"name": defaultFlavor, "resources": resources}}}}}
	if q.Cohort != "" {
		spec[s.cohortField()] = q.Cohort
	}
	if q.Strategy == quota.StrictFIFO {
		spec["queueingStrategy"] = "StrictFIFO"
	}
	return spec
}

const hostnameLabel = "kubernetes.io/hostname"

// levelLabels returns the node label of each level above the host, and whether all are known.
func (s *setup) levelLabels() (labels []string, known bool) {
	c, given := s.Config.Cluster, s.file.Cluster.LevelLabels
	names := slices.Sorted(maps.Keys(given))
	known = true
	for _, level := range c.Levels[:c.HostLevel()] {
		at := slices.IndexFunc(names, func(label string) bool { return given[label] == level })
		if at < 0 {
			labels, known = append(labels, level), false
			continue
		}
		labels = append(labels, names[at])
	}
	return labels, known
}

func enableTAS(s *setup) *edit {
	if s.policy().Name != "gang" {
		return nil
	}
	e := &edit{text: "Turn on Kueue's topology-aware scheduling, which admits a job only with a node for every pod."}
	e.set("gang-topology", "policies[0].name")
	e.setParam("mode", "unconstrained") // Kueue's request for a job that has none
	name := cmp.Or(s.file.Cluster.Topology, "default")
	labels, known := s.levelLabels()
	var levels []object
	for _, label := range append(slices.Clone(labels), hostnameLabel) {
		levels = append(levels, object{"nodeLabel": label})
	}
	if !known {
		e.write(kueueFile, "# Replace the name of each level by the node label that holds it.")
	}
	if !s.hasV1beta2() {
		e.write(kueueFile, "# This version of Kueue needs the feature gate TopologyAwareScheduling=true.")
	}
	e.create(s, "Topology", name, object{"levels": levels})
	if s.file.Flavors == nil {
		e.write(kueueFile, "# Replace the flavor %s by each of yours.", defaultFlavor)
		e.patch("resourceflavors", defaultFlavor, object{"topologyName": name, "nodeLabels": object{osLabel: "linux"}})
	}
	for i, f := range s.file.Flavors {
		if f.TopologyName != "" {
			continue
		}
		e.set(strconv.Quote(name), "flavors[%d].topologyName", i)
		if known && labels != nil {
			e.set(file.Inline(labels), "flavors[%d].topologyLabels", i)
		}
		e.patch("resourceflavors", f.Name, e.topologyOfFlavor(s, i, name))
	}
	return e
}

const osLabel = "kubernetes.io/os"

// topologyOfFlavor returns the patch of the i-th flavor. Kueue accepts a topologyName only beside a
// node label, so a flavor without one gets a label that excludes no node.
func (e *edit) topologyOfFlavor(s *setup, i int, name string) object {
	spec := object{"topologyName": name}
	if len(s.file.Flavors[i].NodeLabels) > 0 {
		return spec
	}
	if slices.ContainsFunc(s.Config.Cluster.Nodes, func(n topology.Node) bool { return n.Labels[osLabel] != "linux" }) {
		e.write(kueueFile, "# Kueue also requires nodeLabels in the next flavor: add a label that all its nodes have.")
		return spec
	}
	e.set(fmt.Sprintf("{%s: linux}", osLabel), "flavors[%d].nodeLabels", i)
	spec["nodeLabels"] = object{osLabel: "linux"}
	return spec
}

// gainsFromLocality reports whether the jobs could ask for a domain above the host, and run faster in
// one. The jobs of an imported cluster state their own topology, which no setting of it changes.
func (s *setup) gainsFromLocality() bool {
	c := s.Config.Cluster
	severalDomains := slices.ContainsFunc(c.Nodes, func(n topology.Node) bool {
		return !slices.Equal(n.Path[:c.HostLevel()], c.Nodes[0].Path[:c.HostLevel()])
	})
	return s.Config.Fabric != nil && severalDomains && !s.file.Cluster.Imported
}

const localityText = "Let jobs prefer the smallest network domain that holds them."

const annotationCaveat = "This is a setting of each job, which its template or an admission policy must add."

const networkCaveat = "The gain rests on the scenario's fabric and on its models of how jobs communicate, which no log records."

func preferTopology(s *setup) *edit {
	if !s.gainsFromLocality() || s.param("mode") != "unconstrained" {
		return nil
	}
	e := &edit{text: localityText, caveat: annotationCaveat + " " + networkCaveat}
	e.setParam("mode", "preferred")
	labels, _ := s.levelLabels()
	e.write(kueueFile, "# Annotate the pod template of each job:\n#   kueue.x-k8s.io/podset-preferred-topology: %s", strconv.Quote(labels[len(labels)-1]))
	return e
}

func switchQueueingStrategy(s *setup) *edit {
	forAll := s.param("strategy")
	isStrict := func(q quota.Queue) bool {
		return forAll == "StrictFIFO" || forAll == "queue" && q.Strategy == quota.StrictFIFO
	}
	e, strategy := &edit{text: "Admit jobs strictly in order (StrictFIFO), so that small ones do not pass large ones."}, "StrictFIFO"
	if slices.ContainsFunc(s.Config.Queues, isStrict) {
		e.text, strategy = "Let jobs pass an older one that cannot be admitted (BestEffortFIFO).", "BestEffortFIFO"
	}
	byParameter := forAll != "queue" || s.file.Queues == nil
	if byParameter {
		e.setParam("strategy", strategy)
	}
	for i, q := range s.Config.Queues {
		if isStrict(q) == (strategy == "StrictFIFO") {
			continue
		}
		if !byParameter {
			e.set(strategy, "queues[%d].strategy", i)
		}
		e.patch("clusterqueues", q.Name, object{"queueingStrategy": strategy})
	}
	return e
}

func borrowWithKueue(s *setup) *edit {
	e := &edit{text: borrowingText}
	shared := e.shareQuota(s.file)
	for _, name := range shared.queues {
		e.patch("clusterqueues", name, object{s.cohortField(): shared.root})
	}
	for _, name := range shared.cohorts {
		e.create(s, "Cohort", name, object{"parentName": shared.root})
	}
	const withoutLimits = "del(.spec.resourceGroups[].flavors[].resources[] | .borrowingLimit, .lendingLimit)"
	for _, name := range shared.limited {
		get := launch.ShellLine([]string{"kubectl", "get", "-o", "json", "--", "clusterqueues.kueue.x-k8s.io", name})
		e.write(kueueFile, "%s |\n  jq '%s' |\n  kubectl replace -f -", get, withoutLimits)
	}
	return e.orNil()
}

func reclaimWithKueue(s *setup) *edit {
	e := &edit{text: reclaimText, caveat: reclaimCaveat}
	for _, name := range e.reclaimQuota(s.file) {
		e.patch("clusterqueues", name, object{"preemption": object{"reclaimWithinCohort": "Any"}})
	}
	return e.orNil()
}

const shortTimeout = 5 * time.Minute

func shortenReadinessTimeout(s *setup) *edit {
	if ready := s.Config.PodsReady; ready.Enabled && ready.Timeout <= int64(shortTimeout) {
		return nil
	}
	e := setReadinessTimeout(s, shortTimeout)
	e.caveat = "A job whose pods need longer to pull images and start is evicted every time: check yours first."
	if s.Config.Timing.Name == sim.Instant.Name {
		e.caveat = "Pods start at once in this scenario. " + e.caveat
	}
	return e
}

func lengthenReadinessTimeout(s *setup) *edit {
	const longest = time.Hour
	ready := s.Config.PodsReady
	if !ready.Enabled || ready.Timeout >= int64(longest) {
		return nil
	}
	return setReadinessTimeout(s, min(longest, 4*time.Duration(ready.Timeout)))
}

func setReadinessTimeout(s *setup, timeout time.Duration) *edit {
	written := file.Duration(timeout).String()
	e := &edit{text: fmt.Sprintf("Requeue an admitted job whose pods are not ready within %s.", written)}
	e.set(written, "waitForPodsReady.timeout")
	fields := object{"timeout": timeout.String()}
	if !s.Config.PodsReady.Enabled { // the default depends on the version of Kueue and of its configuration
		e.set("false", "waitForPodsReady.blockAdmission")
		fields["blockAdmission"] = false
	}
	if !s.hasV1beta2() {
		fields["enable"] = true
	}
	e.write(kueueFile, "%s", strings.ReplaceAll(`# This rewrites Kueue's configuration without its comments, and restarts Kueue. A configuration of
# v1beta1 needs "enable":true among these fields.
namespace=${KUEUE_NAMESPACE:-kueue-system}
before=$(kubectl -n "$namespace" get configmap kueue-manager-config -o 'jsonpath={.data.controller_manager_config\.yaml}')
after=$(printf '%s\n' "$before" | kubectl patch --local -f - -o yaml --type merge --patch 'FIELDS')
patch=$(kubectl create configmap kueue-manager-config --dry-run=client -o json --from-literal="controller_manager_config.yaml=$after")
kubectl -n "$namespace" patch configmap kueue-manager-config --type merge --patch "$patch"
kubectl -n "$namespace" rollout restart deployment kueue-controller-manager`, "FIELDS", object{"waitForPodsReady": fields}.String()))
	return e
}
