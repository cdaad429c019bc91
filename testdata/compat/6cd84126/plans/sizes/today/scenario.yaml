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
    file: "../../../../98855af8/month.csv"
    sortRows: true
  rules:
    - {when: {queue: llm}, set: {queue: llm}}
    - {when: {queue: speech}, set: {queue: speech}}
    - {when: {queue: vision}, set: {queue: vision}}
  start: empty
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies:
  - {name: gang, ties: random}
ties: random
notice: {after: 1h, action: suspend}
waitForPodsReady: {}
fabric: {profile: h100-ndr, levels: {"rack": {oversubscription: 4}}}
assumed: ['as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)', 'guessed training models are left out, so jobs take their logged times; workload.rules can state the real ones']
queues:
  - {name: llm, quota: {gpu: 48}}
  - {name: speech, quota: {gpu: 16}}
  - {name: vision, quota: {gpu: 32}}
prices: {currency: "USD", gpuHour: {default: 2.50}}
record:
  match:
    policy: gang
    nodes: 12
    error: 1.097
    recorded: {max: 1d12h5m, mean: 2h42m24s749ms, p50: 5m, p90: 9h43m, p95: 18h3m, p99: 1d4h57m}
    simulated: {max: 2d5h26m12s270ms, mean: 2h36m29s862ms, p50: 76ms, p90: 9h6m6s226ms, p95: 17h11m16s500ms, p99: 1d3h26m14s564ms}
    baseline: {}
    today: {max: 2d5h26m12s270ms, mean: 2h36m29s862ms, p50: 76ms, p90: 9h6m6s226ms, p95: 17h11m16s500ms, p99: 1d3h26m14s564ms}
    floor: {max: 0s, mean: 7m23s33ms, p50: 4m59s924ms, p90: 36m53s774ms, p95: 1h18m57s889ms, p99: 2h19m43s403ms}
    lowFloor: {max: 0s, mean: 7m23s33ms, p50: 4m59s924ms, p90: 36m53s774ms, p95: 1h18m57s889ms, p99: 2h19m43s403ms}
correction:
  policy: gang
  factors: {all: {mean: 1.0377, p90: 1.0777}, gpus_2_8: {mean: 1.0661, p90: 1.1288}}
scale:
  quotas: proportional
# written by gangplan, sha256:4d926eeb3861c4202ecfb081cdff3d013130b915c077c3cd5eb8ab19d21844be (plan)
