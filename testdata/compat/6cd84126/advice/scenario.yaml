apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [host]
  nodes:
    - {name: n0, gpus: 8, cpu: 128, memory: 1Ti}
    - {name: n1, gpus: 8, cpu: 128, memory: 1Ti}
  imported: true
workload:
  logged:
    policy:
      name: volcano
      actions: enqueue, allocate, backfill
      queues: vision(capability.gpu=8 weight=1), speech(capability.gpu=8 weight=1)
      tiers: priority, gang, conformance; drf, predicates, proportion, nodeorder
      ties: random
  trace:
    file: "../../19b04c40/jobs.csv"
    sortRows: true
queues:
  - {name: vision, quota: {gpu: 8}, cohort: root}
  - {name: speech, quota: {gpu: 8}, cohort: root}
cohorts:
  - {name: root, quota: {gpu: 0}}
policies: [{name: volcano, actions: "enqueue, allocate, backfill", queues: [{name: vision, weight: 1}, {name: speech, weight: 1}], tiers: "priority, gang, conformance; drf, predicates, proportion, nodeorder", ties: "random"}]
ties: random
notice:
  after: 1h
  action: suspend
timing:
  preset: logged
  termination: 1s
assumed: ['the queues are those of volcano: other policies see one cohort with their GPU shares and limits', 'guessed: no known topology labels were found, so the cluster is flat: name yours with --levels']
record:
  changes: [borrowing]
  match:
    policy: volcano
    nodes: 2
    error: 1.0008
    recorded: {max: 1h, mean: 29m24s, p50: 0s, p90: 1h, p95: 1h, p99: 1h}
    simulated: {max: 1h3s11ms, mean: 29m25s991ms, p50: 1s11ms, p90: 1h3s11ms, p95: 1h3s11ms, p99: 1h3s11ms}
    baseline: {}
    today: {max: 1h3s11ms, mean: 29m25s991ms, p50: 1s11ms, p90: 1h3s11ms, p95: 1h3s11ms, p99: 1h3s11ms}
    floor: {max: 0s, mean: 0s, p50: 0s, p90: 0s, p95: 0s, p99: 0s}
    lowFloor: {max: 0s, mean: 0s, p50: 0s, p90: 0s, p95: 0s, p99: 0s}
# written by gangplan, sha256:f6bab4ad004cb7b315a221e6cc2de2d1cee9e5ebde04389fbb64b813f87c3d89 (advise)
