package kube

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/workloads"
)

func (c *census) podNow(o *Object, run *podRun) stuck.Pod {
	d, namespace := c.m.dump, cmp.Or(o.Namespace, "default")
	var p Pod
	_ = c.m.decode(o, &p) // the pod takes what its valid fields request
	r := d.podRequests("", &p.Spec)
	if len(d.slices) > 0 { // otherwise the devices of the nodes are unknown
		d.addClaims(namespace, &p.Spec, r)
	}
	r["pods"] = 1
	now := stuck.Pod{Name: o.Name, Node: p.Spec.NodeName, Since: cmp.Or(run.bound, run.created, d.latest), Requests: r.amounts()}
	now.IsReplica = isReplica(o)
	c.setState(&now, o, run)
	if now.Node != "" {
		return now
	}
	now.Selects = &workloads.PodSet{}
	unreadable := setNodeConstraints(o, specPath, &p.Spec, now.Selects)
	now.Selects.NodeSelector = append(now.Selects.NodeSelector, d.claimedModels(namespace, &p.Spec)...)
	d.podRules = nil
	d.notePodRule(o, o)
	now.HasRules = unreadable != nil || d.podRules != nil
	return now
}

// startErrors are the reasons of a waiting container that say that the kubelet has tried to start it, and failed.
var startErrors = strings.Fields(`ErrImagePull ImagePullBackOff ErrImageNeverPull InvalidImageName
	CreateContainerConfigError CreateContainerError RunContainerError`)

const (
	crashLoop       = "CrashLoopBackOff"
	exitedWithError = "Error"
)

// The kubelet's backoff reaches five minutes at the sixth restart, and begins anew after a run of ten minutes.
const quickRestarts, maxBackoff, healthyRun = 5, 5 * time.Minute, 10 * time.Minute

// setState says why a pod does not run on a ready node, and since when.
func (c *census) setState(p *stuck.Pod, o *Object, run *podRun) {
	lost, isLost := c.notReady[p.Node]
	deletion := parseTime(o.text("metadata", "deletionTimestamp"))
	gates := decode.Items(decode.Child(o.node, "spec", "schedulingGates"))
	reason, container := c.stoppedContainer(o)

	p.StateSince = p.Since
	switch {
	case isLost:
		p.State, p.StateSince = stuck.NodeNotReady, later(p.Since, lost)
	case !deletion.IsZero():
		p.State, p.StateSince = stuck.Terminating, deletion
	case len(gates) > 0:
		p.State, p.Failure = stuck.Gated, stringField(gates[0], "name")
	case p.Node == "":
		p.State, p.Message = stuck.Unscheduled, schedulerMessage(o)
	case reason == crashLoop:
		p.State, p.Failure = stuck.Crashing, reason
		p.StateSince = later(p.Since, earlier(run.unready, crashingSince(container)))
	case reason == exitedWithError:
		p.State = stuck.Failed
		p.StateSince = later(p.Since, failedRun(container, "state").to)
	case slices.Contains(startErrors, reason):
		p.State, p.Failure = stuck.CannotStart, reason
		p.StateSince = later(p.Since, run.unready)
	case run.phase == "Pending":
		p.State, p.Failure = stuck.Starting, reason
	default:
		p.StateSince = later(p.Since, run.started)
	}
}

// schedulerMessage returns why a pod has no node, without the part in which kube-scheduler goes on to try preemption.
func schedulerMessage(pod *Object) string {
	for _, c := range decode.Items(decode.Child(pod.node, "status", "conditions")) {
		isOfRemovedGate := stringField(c, "reason") == "SchedulingGated"
		if stringField(c, "type") == "PodScheduled" && stringField(c, "status") != "True" && !isOfRemovedGate {
			message, _, _ := strings.Cut(messageOf(c), "preemption: ")
			message = strings.Replace(message, "no new claims to deallocate,", "", 1)
			return strings.Clone(strings.TrimSpace(message))
		}
	}
	return ""
}

// operatorContainers are the names that operators give to the main container, wherever it stands in the pod.
var operatorContainers = []string{"spark-kubernetes-driver", "pytorch", "tensorflow"}

// mainContainers returns the names of the containers that have devices or an operator's name. Without any, it returns
// the first, as kubectl does, but not the proxy that a service mesh puts before it.
func mainContainers(pod *Object) (names []string) {
	first := ""
	for _, container := range decode.Items(decode.Child(pod.node, "spec", "containers")) {
		name := stringField(container, "name")
		limits := decode.Members(decode.Child(container, "resources", "limits"))
		hasDevice := slices.ContainsFunc(limits, func(m decode.Member) bool { return isDevice(m.Key.Value) })
		hasClaim := len(decode.Items(decode.Child(container, "resources", "claims"))) > 0
		if hasDevice || hasClaim || slices.Contains(operatorContainers, name) {
			names = append(names, name)
		}
		if !strings.HasSuffix(name, "-proxy") {
			first = cmp.Or(first, name)
		}
	}
	if names == nil {
		return []string{first}
	}
	return names
}

// stoppedContainer returns the first container that does no work, with its reason. A running pod works without its sidecars.
func (c *census) stoppedContainer(pod *Object) (reason string, status *yaml.Node) {
	main := mainContainers(pod)
	countsAll := pod.text("status", "phase") == "Pending"
	for _, list := range []string{"initContainerStatuses", "containerStatuses"} {
		for _, status := range decode.Items(decode.Child(pod.node, "status", list)) {
			reason := whyStopped(status, c.m.dump.latest)
			counts := countsAll || slices.Contains(main, stringField(status, "name"))
			if reason != "" && counts {
				return reason, status
			}
		}
	}
	return "", nil
}

// whyStopped returns "" for a container that works or has succeeded. A dump can catch a crash loop in any of its
// states: waiting, just exited, or running for no longer than the last time.
func whyStopped(container *yaml.Node, now time.Time) string {
	last, current := failedRun(container, "lastState"), failedRun(container, "state")
	hasFailed := !current.to.IsZero()
	started := parseTime(stringField(decode.Child(container, "state", "running"), "startedAt"))

	wasLooping := restartsOf(container) > quickRestarts && !last.to.IsZero() && last.length() < healthyRun
	failedAgain := hasFailed && current.length() < healthyRun
	isUnproven := !started.IsZero() && now.Sub(started) <= last.length()
	switch {
	case wasLooping && (failedAgain || isUnproven):
		return crashLoop
	case hasFailed: // a sidecar can keep such a pod Running
		return exitedWithError
	}
	return stringField(decode.Child(container, "state", "waiting"), "reason")
}

// failedRun returns the run in a container's state or lastState, or zero unless it has ended with an error.
func failedRun(container *yaml.Node, state string) interval {
	run := decode.Child(container, state, "terminated")
	if cmp.Or(stringField(run, "exitCode"), "0") == "0" {
		return interval{}
	}
	return timesOfRun(run)
}

func timesOfRun(run *yaml.Node) interval {
	return interval{parseTime(stringField(run, "startedAt")), parseTime(stringField(run, "finishedAt"))}
}

func restartsOf(container *yaml.Node) int64 {
	restarts, _ := strconv.ParseInt(stringField(container, "restartCount"), 10, 16) // 0 if it is absent
	return restarts
}

// crashingSince estimates when a crash loop began, because each restart resets the condition Ready.
func crashingSince(container *yaml.Node) time.Time {
	run := timesOfRun(decode.Child(container, "lastState", "terminated"))
	if run.to.IsZero() || run.length() >= healthyRun {
		return run.to
	}
	return run.to.Add(-time.Duration(max(0, restartsOf(container)-quickRestarts)) * maxBackoff)
}
