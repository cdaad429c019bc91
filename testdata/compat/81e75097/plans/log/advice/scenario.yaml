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
  logged: {policyFromFlag: true, policy: {name: gang}}
  trace:
    file: "../../../../98855af8/jobs.csv"
    sortRows: true
  rules:
    - {when: {queue: llm}, set: {queue: llm}}
    - {when: {queue: speech}, set: {queue: speech}}
    - {when: {queue: vision}, set: {queue: vision}}
  start: warm
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [{name: gang, ties: "random", profile: "pack"}]
ties: random
notice: {after: 1h, action: suspend}
waitForPodsReady: {}
fabric:
  profile: h100-ndr
  levels:
    rack:
      oversubscription: 4
assumed: ['as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)', 'guessed training models are left out, so jobs take their logged times; workload.rules can state the real ones', 'pods are spread here, which the recorded waits do not confirm']
queues:
  - {name: llm, quota: {gpu: 48}, cohort: "shared"}
  - {name: speech, quota: {gpu: 16}, cohort: "shared"}
  - {name: vision, quota: {gpu: 32}, cohort: "shared"}
prices: {currency: "USD", gpuHour: {default: 2.50}}
record:
  match:
    policy: gang
    nodes: 12
    error: 1.2376
    recorded: {max: 1d12h5m, mean: 3h23m57s800ms, p50: 5m, p90: 11h3m, p95: 19h50m, p99: 1d9h35m}
    simulated: {max: 2d3h27m12s457ms, mean: 2h47m19s801ms, p50: 90ms, p90: 7h57m6s245ms, p95: 18h10s396ms, p99: 1d6h27m14s568ms}
    baseline: {}
    today: {max: 2d3h27m12s457ms, mean: 2h47m19s801ms, p50: 90ms, p90: 7h57m6s245ms, p95: 18h10s396ms, p99: 1d6h27m14s568ms}
    floor: {max: 0s, mean: 11s765ms, p50: 1m59s919ms, p90: 6m51s692ms, p95: 0s, p99: 0s}
    lowFloor: {max: 0s, mean: 0s, p50: 0s, p90: 0s, p95: 0s, p99: 0s}
  changes: [borrowing, packing]
correction:
  policy: gang
  factors: {all: {mean: 1.4361, p90: 1.4771}}
scale:
  quotas: proportional
# written by gangplan, sha256:e9eb224866c48153fffde90248cc4f653213f454759b344ec47a6c7968b0245c (advise)
