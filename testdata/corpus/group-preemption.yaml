# Covers preemption by pod groups: pod by pod, for the whole group, of whole groups, and minResources.
apiVersion: gangplan/v1
kind: Scenario
name: group-preemption
cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
workload:
  jobs:
  - {id: batch, count: 6, submitEvery: 5m, duration: 4h, gpus: 16, termination: 30s, checkpoint: {interval: 30m}}
  - {id: team, submit: 30m, count: 8, submitEvery: 40m, duration: 1h, pods: 3, gpusPerPod: 4, priority: 10}
  - {id: urgent, submit: 1h, count: 3, submitEvery: 2h, duration: 30m, gpus: 24, priority: 100}
policies:
- coscheduling
- {name: coscheduling, as: min-resources, minResources: on}
- native-gang
- {name: native-gang, as: whole-groups, disruptionMode: PodGroup}
