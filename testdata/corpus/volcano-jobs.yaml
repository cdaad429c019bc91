# Covers Volcano's kinds of job, job policies, protected pods and a parent queue. At 10m urgent takes a
# node of restarting, because safe is protected. restarting gives up its other node too, which batch
# takes, and starts again at 40m, when two nodes are free.
apiVersion: gangplan/v1
kind: Scenario
name: volcano-jobs
cluster: {synthetic: {hosts: 3, gpus: 8}}
queues:
- {name: a, cohort: lab, quota: {gpu: 16}}
- {name: b, cohort: lab, quota: {gpu: 8}}
workload:
  jobs:
  - {id: safe, queue: a, gpus: 8, duration: 2h, preemptable: false}
  - {id: restarting, queue: a, gpus: 16, duration: 1h, policies: [{event: PodEvicted, action: RestartJob}]}
  - {id: batch, queue: b, submit: 5m, gpus: 8, duration: 30m, podsAtOnce: true, noMinResources: true}
  - {id: urgent, queue: a, submit: 10m, gpus: 8, duration: 20m, priority: 10}
policies:
- name: volcano
  actions: [allocate, preempt]
  tiers: "priority, gang(enablePreemptable=false), conformance; predicates, capacity(enableHierarchy=true), nodeorder"
