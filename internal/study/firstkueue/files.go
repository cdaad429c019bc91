package firstkueue

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/importer/manifests"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// The files, relative to the folder of an advice.
const (
	Folder           = "kueue"
	Readme           = Folder + "/README.md"
	Configuration    = Folder + "/1-configuration.yaml"
	Queues           = Folder + "/2-queues.yaml"
	NamespacesFolder = Folder + "/3-namespaces"
)

const (
	hostnameLabel = "kubernetes.io/hostname"
	header        = "apiVersion: kueue.x-k8s.io/v1beta2\n"
)

// Objects returns the contents of the manifests by their names. Every name of the site is in double quotes, so that YAML takes
// a namespace such as 123 or true for text.
func (d *Design) Objects() map[string][]byte {
	files := map[string][]byte{Configuration: d.configuration(), Queues: d.queues()}
	for _, name := range d.managed() {
		files[path.Join(NamespacesFolder, name+".yaml")] = fmt.Appendf(nil, localQueue, name, d.annotationsOf(name), d.queueOf(name))
	}
	return files
}

// managed returns the namespaces that get a LocalQueue, the trial's first.
func (d *Design) managed() []string {
	return append([]string{d.Trial}, lists.Map(d.Namespaces, func(n Namespace) string { return n.Name })...)
}

func quoted(names []string) string {
	return "[" + strings.Join(lists.Map(names, strconv.Quote), ", ") + "]"
}

const configuration = `# This is the configuration of Kueue's manager. Give it to Helm, and not to kubectl, as README.md shows.
apiVersion: config.kueue.x-k8s.io/v1beta2
kind: Configuration
controller:
  groupKindConcurrency: {Job.batch: 5, Pod: 5, Workload.kueue.x-k8s.io: 10}
# Kueue manages only these kinds. With pod, deployment or statefulset, it would also hold your services.
integrations:
  frameworks: %s
managedJobsNamespaceSelector:
  matchExpressions:
  - key: kubernetes.io/metadata.name
    operator: In
    values: %s
# Without this, Kueue never admits a job that requests a resource which its queue does not list, such as cpu or rdma.
resources:
  quotaCheckStrategy: IgnoreUndeclared
# Kueue requeues an admitted job whose pods are not ready in this time. It leaves a job alone once that has been ready.
waitForPodsReady:
  timeout: %.0fm
  recoveryTimeout: 0s
  blockAdmission: false
`

func (d *Design) configuration() []byte {
	return fmt.Appendf(nil, configuration, quoted(d.Integrations), quoted(slices.Sorted(slices.Values(d.managed()))), d.Timeout.Minutes())
}

const topologyAndFlavor = `# With a Topology, Kueue admits a job only when it has found a node for each of its pods.
` + header + `kind: Topology
metadata:
  name: nodes
spec:
  levels:
%s---
# The one flavor has all nodes, also those without GPUs. Your pods' own selectors and tolerations choose among them.
` + header + `kind: ResourceFlavor
metadata:
  name: all-nodes
spec:
  nodeLabels:
    kubernetes.io/os: linux
  topologyName: nodes
`

const localQueue = `# Kueue sends each new job of this namespace to the LocalQueue default, unless the job names another queue.
` + header + `kind: LocalQueue
metadata:
  name: default
  namespace: %q
%sspec:
  clusterQueue: %q
`

// annotationsOf tells the gate, and whoever reads the file, that the ResourceQuota of a namespace has to change first.
func (d *Design) annotationsOf(namespace string) string {
	n := lists.Find(d.Namespaces, func(n *Namespace) bool { return n.Name == namespace })
	if n == nil || n.Changes == nil {
		return ""
	}
	const annotation = "  annotations:\n    # Change the namespace's ResourceQuota before you apply this file, as README.md shows.\n    %s: %q\n"
	return fmt.Sprintf(annotation, manifests.NewQuotaAnnotation, cmp.Or(n.Changes[0].To, "none"))
}

func (d *Design) queues() []byte {
	var levels strings.Builder
	for _, label := range append(lists.Map(d.Levels, func(l Level) string { return l.Label }), hostnameLabel) {
		fmt.Fprintf(&levels, "  - nodeLabel: %q\n", label)
	}
	text := fmt.Appendf(nil, topologyAndFlavor, &levels)

	text = append(text, "---\n# These quotas never bind. The queue lists pods so that a job without GPUs gets the flavor too.\n"...)
	text = append(text, d.clusterQueue(d.Shared, nil)...)
	for _, name := range slices.Sorted(slices.Values(d.managed())) {
		if n := lists.Find(d.Namespaces, func(n *Namespace) bool { return n.Name == name }); n != nil && len(n.Limits) > 0 {
			text = append(text, "---\n# These are the limits of the namespace's ResourceQuota, less what its services request.\n"...)
			text = append(text, d.clusterQueue(name, n.Limits)...)
		}
	}
	return text
}

func (d *Design) clusterQueue(name string, limits map[string]string) string {
	var b strings.Builder
	fmt.Fprintf(&b, header+"kind: ClusterQueue\nmetadata:\n  name: %q\nspec:\n  namespaceSelector: {}\n", name)
	borrowing := ""
	if d.HasOwnQueues() {
		b.WriteString("  # No queue borrows. The cohort makes Kueue retry a waiting job when a job of any namespace ends.\n  cohortName: all\n")
		borrowing = ", borrowingLimit: 0"
	}
	if d.Preempts {
		b.WriteString("  # kube-scheduler cannot preempt for a job that waits without pods, so Kueue has to.\n  preemption:\n    withinClusterQueue: LowerPriority\n")
	}

	quotas := lists.Merged(map[string]string{"pods": strconv.Itoa(file.NoLimit), d.GPU: strconv.Itoa(file.NoLimit)}, limits)
	resources := slices.Sorted(maps.Keys(quotas))
	fmt.Fprintf(&b, "  resourceGroups:\n  - coveredResources: %s\n    flavors:\n    - name: all-nodes\n      resources:\n", quoted(resources))
	for _, resource := range resources {
		fmt.Fprintf(&b, "      - {name: %q, nominalQuota: %q%s}\n", resource, quotas[resource], borrowing)
	}
	return b.String()
}
