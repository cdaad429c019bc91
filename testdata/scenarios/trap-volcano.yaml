# Each team may borrow the whole cluster. Two gangs of 32 GPUs fit 1.2 times its 56, so both are
# enqueued. The plugin proportion then limits each team to 28 GPUs, and neither gang ever starts,
# although every GPU is free. The plugin capacity runs one after the other.
#
# A real Volcano 1.15.1 did this in three of three runs, with 30 s in place of an hour: see the case
# volcano/trap-both-enqueued of `gangplan verify --suite live`.
apiVersion: gangplan/v1
kind: Scenario
name: trap-volcano
cluster: {synthetic: {hosts: 7, gpus: 8}}
queues:
- {name: vision, cohort: all, quota: {gpu: 28}}
- {name: speech, cohort: all, quota: {gpu: 28}}
workload:
  jobs:
  - {id: earlier, queue: vision, duration: 1h, gpus: 40}
  - {id: detector, queue: vision, submit: 10m, duration: 1h, gpus: 32}
  - {id: recogniser, queue: speech, submit: 20m, duration: 1h, gpus: 32}
until: 8h
policies:
- volcano
- name: volcano
  as: capacity
  tiers: "priority, gang, conformance; overcommit, drf, predicates, capacity, nodeorder, binpack"
