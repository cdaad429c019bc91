package levers

import "strconv"

// The policy backfill stands for a Slurm site whose own rules are not known, so its changes have only words.

func useTopologyTree(s *Setup) *Edit {
	if !s.gainsFromLocality() || s.param("topology") == "on" {
		return nil
	}
	e := topologyTree(nil)
	e.setParam("topology", "on")
	return e
}

func switchFairShare(s *Setup) *Edit {
	if !s.hasSeveralTenants() && !s.hasSeveralUsers() {
		return nil
	}
	age, _ := strconv.ParseInt(s.param("ageWeight"), 10, 64) // the scenario has validated it
	e, weight := fairShare(age, s.param("fairShareWeight") != "0")
	e.setParam("fairShareWeight", strconv.FormatInt(weight, 10))
	if weight == 0 {
		e.changeSlurmConf(nil, confChange{key: "PriorityWeightFairshare", to: "0"})
		return e
	}
	sharers := "tenants"
	if !s.hasSeveralTenants() { // Slurm ranks the users within an account too
		sharers = "users"
		e.setParam("fairShareBy", "user")
	}
	e.Caveat = "The " + sharers + " have equal shares here, of GPU time; Slurm counts CPU time unless TRESBillingWeights says otherwise."
	e.changeSlurmConf(nil, confChange{key: "PriorityType", to: multifactor},
		confChange{key: "PriorityWeightAge", to: strconv.FormatInt(age, 10)},
		confChange{key: "PriorityWeightFairshare", to: strconv.FormatInt(weight, 10)})
	return e
}

func shareQueueLimits(s *Setup) *Edit {
	e := &Edit{Text: "Remove the GPU limit of each queue, so that it can use what the others do not."}
	queues := e.liftQuotaLimits(s)
	if queues == nil {
		return nil
	}
	do, undo := e.Instructions(SlurmFile, false)
	sayUnseenLimits(do, undo, "GrpTRES", queues)
	do.Say("A name may stand for an account or a QOS. Remove only the limits that its quota has in the scenario.\n" +
		"If it stands for a partition with nodes of its own, let its Nodes in slurm.conf name those of the others too.")
	return e
}
