# Covers topology with quota across Kueue versions: preemption for node capacity, reservations by
# blocked heads, conflicting assignments, selectors, affinity, leaders, slices and node failures.
apiVersion: gangplan/v1
kind: Scenario
name: topology and preemption
cluster:
  topology: pods-of-racks
  nodes:
  - {name: a, count: 6, gpus: 8, rack: r0, labels: {gen: 8}}
  - {name: b, count: 6, gpus: 8, rack: r1, labels: {gen: 9}}
  - {name: c, count: 4, gpus: 4, rack: r2, labels: {gen: 9, pool: spot}, taints: [{key: pool, value: spot, effect: NoSchedule}]}
queues:
- {name: prod, quota: {gpu: 96}, preemption: {withinClusterQueue: LowerPriority}}
- {name: batch, quota: {gpu: 96}, strategy: StrictFIFO}
- {name: lend, cohort: all, quota: {gpu: 16}, preemption: {reclaimWithinCohort: Any}}
- {name: borrow, cohort: all, quota: {gpu: 16}}
workload:
  jobs:
  - {id: fill, queue: prod, submitEvery: 7m, count: 40, duration: 90m, pods: 3, gpusPerPod: 4, priority: -1}
  - {id: urgent, queue: prod, submit: 30m, submitEvery: 50m, count: 8, duration: 25m, pods: 6, gpusPerPod: 8, priority: 5, topology: {required: rack}}
  - {id: large, queue: batch, submit: 10m, submitEvery: 3h, count: 3, duration: 40m, pods: 10, gpusPerPod: 8, topology: {preferred: rack}}
  - {id: loose, queue: batch, submit: 12m, submitEvery: 9m, count: 30, duration: 35m, pods: 5, gpusPerPod: 1, topology: {unconstrained: true}}
  - {id: sliced, queue: borrow, submit: 5m, submitEvery: 20m, count: 15, duration: 45m, pods: 8, gpusPerPod: 2, topology: {preferred: rack, slices: [{level: rack, size: 4}]}}
  - id: led
    queue: lend
    submit: 15m
    submitEvery: 55m
    count: 8
    duration: 50m
    podSets:
    - {name: leader, gpusPerPod: 1, topology: {preferred: rack, group: g}}
    - {name: workers, pods: 4, gpusPerPod: 3, topology: {preferred: rack, group: g}}
  - id: picky
    queue: lend
    submit: 1h
    submitEvery: 40m
    count: 8
    duration: 30m
    pods: 2
    gpusPerPod: 4
    tolerations: [{key: pool, operator: Exists}]
    nodeAffinity: {required: [{matchExpressions: [{key: gen, operator: Gt, values: [8]}, {key: pool, operator: NotIn, values: [gold]}]}]}
events:
- {at: 2h, node: a-0, do: down}
- {at: 3h, node: a-0, do: up}
- {at: 4h, node: b-1, do: down}
- {at: 4h, node: b-2, do: down}
- {at: 5h, node: b-1, do: up}
- {at: 5h, node: b-2, do: up}
waitForPodsReady: {timeout: 10m}
policies:
- {name: gang-topology, as: v0.19, version: "0.19"}
- {name: gang-topology, as: v0.17, version: "0.17"}
- {name: gang-topology, as: v0.13, version: "0.13"}
- {name: gang-topology, as: balanced, balanced: "on"}
- {name: gang-topology, as: retry, replacement: retry, fairSharing: "on"}
until: 12h
