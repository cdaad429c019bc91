# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 3, hosts: 4, gpus: 8}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  logged: {policy: gang}
  trace:
    file: "../../../month.csv"
    sortRows: true
  rules:
    - {when: {queue: llm}, set: {queue: llm}}
    - {when: {queue: speech}, set: {queue: speech}}
    - {when: {queue: vision}, set: {queue: vision}}
  start: empty
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane.
timing: instant
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [{name: gang, profile: "pack"}]
waitForPodsReady: {}
fabric: {profile: h100-ndr, levels: {"rack": {oversubscription: 4}}}
assumed: ['as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)', 'timing instant: pods start and stop without delay', 'guessed training models are left out, so jobs take their logged times; workload.rules can state the real ones']
queues:
  - {name: llm, quota: {gpu: 48}, cohort: "shared"}
  - {name: speech, quota: {gpu: 16}, cohort: "shared"}
  - {name: vision, quota: {gpu: 32}, cohort: "shared"}
prices: {currency: "USD", gpuHour: {default: 2.50}}
record:
  match:
    policy: gang
    nodes: 12
    error: 1.0867
    recorded: {max: 1d12h5m, mean: 2h42m24s749ms, p50: 5m, p90: 9h43m, p95: 18h3m, p99: 1d4h57m}
    simulated: {max: 2d2h45m, mean: 2h34m59s149ms, p50: 0s, p90: 9h9m, p95: 16h35m, p99: 1d4h8m}
    baseline: {max: 2d2h45m, mean: 2h34m59s149ms, p50: 0s, p90: 9h9m, p95: 16h35m, p99: 1d4h8m}
  changes: [borrowing, packing]
correction:
  policy: gang
  factors: {all: {mean: 1.067, p90: 1.0965}, gpus_2_8: {mean: 1.0975, p90: 1.1294}}
scale:
  quotas: proportional
# written by gangplan, sha256:08578f0205fbe78f234bed9abe2dc4cf6bd54d162c6874c25b879f65544cf044 (advise)
