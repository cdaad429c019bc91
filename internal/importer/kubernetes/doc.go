// Package kubernetes converts kubectl output for nodes and Kueue objects into a scenario.
//
// Kubectl.Dump saves that output. Read loads a kube.Dump. New checks the references between objects, applies the defaults of
// Kueue's Configuration, and resolves the generated scenario, mapping errors back to the source
// objects. Each difference from the real cluster becomes a note. Inspect compares quota with
// capacity.
//
// Each piece of work counts once: as a Workload, else as a Job or an operator's job, else as a pod group or a service
// with a queue. A lone pod with a device is a job if it has ended, or has a restartPolicy other than Always. A job
// without a queue needs no quota. Kueue orders by the WorkloadPriorityClass if there is one, and kube-scheduler only by
// the PriorityClass. LimitRanges, RuntimeClasses and claim templates complete the requests, and a claim's == or != on
// productName selects nodes. Of a KubeSchedulerConfiguration only the default profile is read. The instance type gives
// the fabric.
//
// # Files
//
// Begin with New in import.go, which calls the steps of an import in order.
//
//   - The dump: kubectl.go takes it, configmaps.go finds the configurations of the schedulers, redact.go removes what
//     may be secret, and history.go keeps and loads the earlier dumps.
//   - The import: check.go validates the references between objects, notes.go collects the differences from the real
//     cluster, and holes.go records what the dump lacks. origins.go leads an error back to its object, beforekueue.go and seen.go keep
//     what a later script must know, and save.go writes the scenario. settings.go imports a scheduler without any
//     jobs.
//   - Nodes: nodes.go converts them, with resources.go for what they offer, gpumodels.go for the names of their GPUs,
//     vgpu.go for Volcano's shared GPUs and labelsets.go for their labels. autoscaler.go notices who manages them.
//     installed.go imports those that are out of service too.
//   - The network: levels.go, topologies.go and hypernodes.go make the tree of levels from node labels, from Kueue
//     and from Volcano. fabric.go chooses a profile.
//   - Kueue: version.go chooses its release, config.go reads its Configuration, and queues.go its queues and cohorts.
//     managednamespaces.go finds the namespaces that it manages.
//     quotacheck.go says which requests need quota.
//   - kube-scheduler: scheduler.go reads its configuration, nativegang.go its own gangs, and resourcequotas.go the
//     quotas of namespaces.
//   - Volcano and YuniKorn: batch.go has what both share. volcano.go, capability.go and halt.go read the former, and
//     yunikorn.go, yunikornlimits.go and namespacequotas.go the latter.
//     behindkueue.go serves a cluster in which Kueue admits their jobs.
//   - Jobs: jobs.go converts them, timing.go takes the latencies that they show, and synthetic.go stands in for a
//     dump without any. services.go records those that never end, and besidelog.go keeps them when a log replaces the jobs.
//     laterservices.go judges those that started after that log.
//     servicequotas.go then takes their GPUs from the quotas.
//   - Inspection: inspect.go compares quota with capacity, inspect_tas.go finds conflicts of topology, and grids.go
//     prints the tables.
//   - The jobs that wait now: present.go describes them, and names.go gives them the names that their users know.
//     restore.go rebuilds the moment of the dump, and outsiders.go adds the pods that the scenario lacks.
//     obstacles.go then asks why a job waits, and intheway.go which jobs take its room.
package kubernetes
