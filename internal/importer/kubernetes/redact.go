package kubernetes

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/kube"
)

type object = map[string]any

// schedulingDomains own the annotations that a dump keeps. Others can hold anything, such as the
// whole manifest with its environment in last-applied-configuration.
var schedulingDomains = []string{"kueue.x-k8s.io", "gangplan.io", "volcano.sh", "scheduling.k8s.io", "yunikorn.apache.org",
	"jobset.sigs.k8s.io", "leaderworkerset.sigs.k8s.io"}

// redactObject removes what may be secret, and reports whether the object belongs in a dump.
func redactObject(o object) bool {
	refusals := schedulerRefusals(o)
	words := lists.Map(refusals, func(refusal object) object { return keepOnly(maps.Clone(refusal), "reason", "message") })
	status, _ := o["status"].(object)
	ofKAI, hasReasonsOfKAI := status["schedulingConditions"].([]any)
	delete(status, "schedulingConditions")
	redact(o)
	group, _, _ := strings.Cut(fmt.Sprint(o["apiVersion"]), "/")
	if slices.Contains(operatorResources, strings.ToLower(fmt.Sprint(o["kind"]))+"s."+group) {
		redactText(o)
	}
	if hasReasonsOfKAI && group == "scheduling.run.ai" {
		for _, condition := range ofKAI {
			keepOnly(condition, "type", "status", "lastTransitionTime", "reason", "message", "reasons")
		}
		status["schedulingConditions"] = ofKAI
	}
	switch o["kind"] {
	case "Node":
		keepOnly(o["spec"], "unschedulable", "taints")
		keepOnly(status, "capacity", "allocatable", "conditions", "nodeInfo")
		if len(keepOnly(status["nodeInfo"], "kubeletVersion")) == 0 {
			delete(status, "nodeInfo")
		}
	case "Pod":
		redactPodStatus(o["status"])
	case "ResourceClaim":
		delete(o, "status")
	case "ConfigMap":
		if !redactConfigMap(o) {
			return false
		}
	}
	for i, refusal := range refusals {
		maps.Copy(refusal, words[i])
	}
	withoutURLs(o)
	return true
}

// withoutURLs changes all text in a value. The error of an extender or a webhook has its URL, and so may an annotation.
func withoutURLs(value any) any {
	switch v := value.(type) {
	case string:
		return text.WithoutURLs(v)
	case []any:
		for i, item := range v {
			v[i] = withoutURLs(item)
		}
	case object:
		for key, child := range v {
			v[key] = withoutURLs(child)
		}
	}
	return value
}

// redactObjects redacts documents of YAML, which may come from files that the user has collected.
func redactObjects(documents []byte) ([]byte, error) {
	var redacted [][]byte
	hasChanged := false
	for node, wrong := range decode.Documents(objectsFile, string(documents)) {
		if wrong != nil {
			return nil, wrong
		}
		var o object
		if err := node.Decode(&o); err != nil {
			return nil, err
		}
		before := fmt.Sprint(o)
		redactObject(o)
		hasChanged = hasChanged || fmt.Sprint(o) != before
		document, err := json.MarshalIndent(o, "", "  ")
		if err != nil {
			return nil, err
		}
		redacted = append(redacted, append(document, '\n'))
	}
	if !hasChanged {
		return documents, nil
	}
	return bytes.Join(redacted, []byte("---\n")), nil
}

// schedulerRefusals returns the conditions and admission checks in which a scheduler says why a job or pod waits.
func schedulerRefusals(o object) (refusals []object) {
	status, _ := o["status"].(object)
	conditions, _ := status["conditions"].([]any)
	for _, item := range conditions {
		c, _ := item.(object)
		ofKueue := o["kind"] == "Workload" && c["type"] == "QuotaReserved" && c["status"] == "False"
		ofVolcano := o["kind"] == "PodGroup" && c["type"] == "Unschedulable"
		ofPod := o["kind"] == "Pod" && c["type"] == "PodScheduled" && c["status"] == "False"
		if ofKueue || ofVolcano || ofPod {
			refusals = append(refusals, c)
		}
	}

	checks, _ := status["admissionChecks"].([]any)
	for _, item := range checks {
		if check, _ := item.(object); o["kind"] == "Workload" && check["state"] != "Ready" {
			refusals = append(refusals, check)
		}
	}
	return refusals
}

// redactPodStatus keeps the times of a pod and its containers and the reason why one waits, and no addresses, IDs or messages.
func redactPodStatus(value any) {
	status := keepOnly(value, "phase", "reason", "nominatedNodeName", "startTime", "conditions", "containerStatuses", "initContainerStatuses")
	conditions, _ := status["conditions"].([]any)
	for _, c := range conditions {
		keepOnly(c, "type", "status", "lastTransitionTime")
	}
	containers, _ := status["containerStatuses"].([]any)
	initContainers, _ := status["initContainerStatuses"].([]any)
	for _, item := range slices.Concat(containers, initContainers) {
		c := keepOnly(item, "name", "restartCount", "state", "lastState")
		now, last := keepOnly(c["state"], "waiting", "running", "terminated"), keepOnly(c["lastState"], "running", "terminated")
		keepOnly(now["waiting"], "reason")
		for _, state := range []any{now["running"], now["terminated"], last["running"], last["terminated"]} {
			keepOnly(state, "startedAt", "finishedAt", "exitCode")
		}
	}
}

// identityKey matches the names under which schedulers record a person, such as YuniKorn's
// user.info and username.
var identityKey = regexp.MustCompile(`(?i)[/._-](user([._-]?(info|name|id))?|e-?mail|creator|submitter)$`)

// isSchedulers reports whether a scheduler defines a label or annotation.
func isSchedulers(name string) bool {
	domain, _, _ := strings.Cut(name, "/")
	owns := func(d string) bool { return domain == d || strings.HasSuffix(domain, "."+d) }
	return slices.ContainsFunc(schedulingDomains, owns) || name == "sla-waiting-time" || name == "pod-group-name" // of Volcano and KAI
}

func namesPerson(name string) bool { return isSchedulers(name) && identityKey.MatchString(name) }

// ownerAnnotations say which tool manages an object.
var ownerAnnotations = []string{"argocd.argoproj.io/tracking-id", "meta.helm.sh/release-name"}

func isKeptAnnotation(name string) bool {
	return isSchedulers(name) && !namesPerson(name) || name == scaleDownDisabled || slices.Contains(ownerAnnotations, name)
}

func keepOnly(value any, keys ...string) object {
	o, _ := value.(object)
	maps.DeleteFunc(o, func(key string, _ any) bool { return !slices.Contains(keys, key) })
	return o
}

func redact(value any) {
	list, _ := value.([]any)
	for _, item := range list {
		redact(item)
	}
	o, _ := value.(object)
	for key, child := range o {
		switch key {
		case "labels":
			labels, _ := child.(object)
			maps.DeleteFunc(labels, func(name string, _ any) bool { return namesPerson(name) })
		case "serviceAccount", "serviceAccountName":
			delete(o, key)
		case "matchLabels", "nodeSelector", "nodeLabels", "attributes": // their keys are the user's
		case "managedFields", "images", "volumes", "imagePullSecrets", "ephemeralContainers", "message", "config":
			delete(o, key)
		case "containers", "initContainers", "sidecars":
			redactContainers(child)
		case "annotations":
			annotations, _ := child.(object)
			maps.DeleteFunc(annotations, func(name string, _ any) bool { return !isKeptAnnotation(name) })
		default:
			redact(child)
		}
	}
}

// redactContainers keeps what scheduling depends on. Of all arguments, that is the feature gates
// of Kueue's manager.
func redactContainers(value any) {
	containers, _ := value.([]any)
	for _, item := range containers {
		c, _ := item.(object)
		args, _ := c["args"].([]any)
		image, _ := c["image"].(string)
		keepOnly(c, "name", "image", "resources", "restartPolicy", "ports")
		for _, arg := range args {
			if text, _ := arg.(string); strings.HasPrefix(text, "--feature-gates=") && strings.Contains(image, "kueue:") {
				c["args"] = []any{text}
			}
		}
	}
}

var operatorResources = kube.OperatorResources()

// Operators take free text in many places: commands, settings, addresses, wrapped Secrets. Their
// objects therefore keep text only in schedulingFields, and nothing of privateFields.
var (
	schedulingFields = strings.Fields(`apiVersion kind name namespace uid creationTimestamp labels annotations
		containers initContainers sidecars resources resourcesPerNode overhead resourceClaims minResources
		nodeSelector nodeName tolerations affinity topologySpreadConstraints selector clusterSelector
		priorityClassName priorityClass preemptionPolicy runtimeClassName schedulerName restartPolicy queue
		dependsOn startupPolicy successPolicy launcherCreationPolicy submissionMode groupName path type
		networkTopology topologyPolicy coreRequest memory memoryOverhead memoryOverheadFactor
		lastTransitionTime startTime endTime completionTime terminationTime lastSubmissionAttemptTime
		resourceVersion deletionTimestamp phase event events action timeout cleanPodPolicy runningEstimate
		coreLimit disruptionMode schedulingConstraints schedulingGroup minTaskMember onJobFailureReasons
		targetReplicatedJobs workloadRef parentCompositePodGroupName jobStatus managedBy`)
	privateFields = strings.Fields(`env envVars envFrom envSecretKeyRefs secrets data stringData binaryData
		hadoopConf rayStartParams gcsFaultToleranceOptions initializer lifecycle plugins`)
	sparkSchedulingKey = regexp.MustCompile(`^spark\.(kubernetes\.)?(driver\.|executor\.)?(cores|request\.cores|` +
		`instances|memory(Overhead(Factor)?)?|pyspark\.memory|resource\.gpu\.(amount|vendor)|node\.selector\..*|` +
		`memory\.offHeap\.\w+|dynamicAllocation\.\w+|scheduler\.minRegisteredResourcesRatio)$`)
)

// redactText reports whether a value is text, or a list with text, which its parent must drop.
func redactText(value any) (isText bool) {
	switch v := value.(type) {
	case string:
		return true
	case []any:
		return slices.ContainsFunc(v, redactText)
	case object:
		conf, _ := v["sparkConf"].(object)
		maps.DeleteFunc(conf, func(key string, _ any) bool { return !sparkSchedulingKey.MatchString(key) })
		maps.DeleteFunc(v, func(key string, child any) bool {
			kept := key == "sparkConf" || slices.Contains(schedulingFields, key)
			return slices.Contains(privateFields, key) || !kept && redactText(child) && key != "status"
		})
	}
	return false
}
