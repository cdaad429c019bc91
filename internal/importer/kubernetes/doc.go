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
package kubernetes
