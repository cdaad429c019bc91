package advise

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/gangplan/gangplan/internal/format/clauses"
)

const inYuniKornConfig = "# In queues.yaml of the ConfigMap yunikorn-configs,"

func packWithYuniKorn(s *setup) *edit {
	e := packed(s)
	if e == nil {
		return nil
	}
	e.write(yunikornFile, inYuniKornConfig+` give the partition:
    nodesortpolicy:
      type: binpacking
      resourceweights: {vcore: 1, memory: 1, %s: 5}`, strconv.Quote(s.gpuResource()))
	return e
}

func addTaskGroups(s *setup) *edit {
	if s.param("style") != "none" {
		return nil
	}
	e := &edit{text: "Schedule each job as a gang, with placeholders.", caveat: annotationCaveat}
	e.setParam("style", "Soft")
	e.write(yunikornFile, "# Annotate the pods of each job with yunikorn.apache.org/task-groups and yunikorn.apache.org/task-group-name.\n"+
		"# A group's minMember and minResource are the number of its pods and the requests of one.")
	return e
}

func switchReservations(s *setup) *edit {
	e, value := &edit{text: "Stop pods from reserving nodes, so that gangs do not divide the nodes among them."}, "off"
	if s.param("reservations") == "off" {
		e.text, value = "Let a pod that fits on no node reserve one, so that small pods do not pass it for ever.", "on"
	}
	e.setParam("reservations", value)
	e.write(yunikornFile, "kubectl -n yunikorn set env deployment/yunikorn-scheduler DISABLE_RESERVATION=%t", value == "off")
	return e
}

func borrowWithYuniKorn(s *setup) *edit {
	e := &edit{text: "Remove the maximum of the queues, so that each can use what the others do not."}
	capped := e.removeCaps(s, "max", "resources.max")
	if capped == nil {
		return nil
	}
	e.write(yunikornFile, inYuniKornConfig+" remove resources.max from these queues, and keep resources.guaranteed:")
	for _, name := range capped {
		e.write(yunikornFile, "#   %q", name)
	}
	if slices.ContainsFunc(capped, s.derivesQueue) {
		e.noteSharedLimit(s, yunikornFile)
	}
	return e
}

func reclaimWithYuniKorn(s *setup) *edit {
	if len(s.Config.Queues) < 2 {
		return nil
	}
	e := &edit{text: reclaimText, caveat: reclaimCaveat}
	var fenced []string
	for _, name := range e.reclaimQuota(s.file) {
		if s.derivesQueue(name) {
			fenced = append(fenced, name)
		}
	}
	for _, c := range s.queueEntries() {
		if policy := c.Text("preemption.policy"); policy == "fence" || policy == "disabled" {
			e.set("default", "policies[0].queues[%s].properties.preemption.policy", c.Name)
			fenced = append(fenced, c.Name)
		}
	}
	if fenced == nil && s.param("preemption") == "on" {
		return nil
	}
	e.setParam("preemption", "on")
	e.write(yunikornFile, inYuniKornConfig+" give the partition:\n    preemption: {enabled: true}")
	for _, name := range fenced {
		e.write(yunikornFile, "# Give the queue %q:\n    properties: {preemption.policy: default}", name)
	}
	return e
}

func shortenPlaceholderTimeout(s *setup) *edit {
	const short = 2 * time.Minute
	timeout, _ := clauses.ParseDuration(s.param("timeout")) // the scenario has validated it
	if s.param("style") == "none" || timeout <= int64(short) {
		return nil
	}
	e := &edit{text: "End the placeholders of a gang that is not complete after 2m.", caveat: annotationCaveat}
	e.setParam("timeout", "2m")
	parameters := fmt.Sprintf("placeholderTimeoutInSeconds=%.0f gangSchedulingStyle=%s", short.Seconds(), s.param("style"))
	e.write(yunikornFile, "# Annotate the pods of each job that has no timeout of its own:\n    yunikorn.apache.org/schedulingPolicyParameters: %q", parameters)
	return e
}
