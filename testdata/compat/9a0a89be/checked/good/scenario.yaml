# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 1, hosts: 2, gpus: 8}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  trace:
    file: "../../../19b04c40/jobs.csv"
  models: llm
  rules:
    - {when: {queue: speech}, set: {queue: speech}}
    - {when: {queue: vision}, set: {queue: vision}}
  start: empty
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane.
timing: instant
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies:
  - {name: gang}
fabric: h100-ndr
assumed: ['as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)', 'as generated, fabric h100-ndr; a job takes its duration at its best placement', 'timing instant: pods start and stop without delay']
queues:
  - {name: vision, quota: {gpu: 8}}
  - {name: speech, quota: {gpu: 8}}
record:
  match:
    policy: gang
    nodes: 2
    error: 1
    recorded: {max: 1h, mean: 29m24s, p50: 0s, p90: 1h, p95: 1h, p99: 1h}
    simulated: {max: 1h, mean: 29m24s, p50: 0s, p90: 1h, p95: 1h, p99: 1h}
    baseline: {max: 1h, mean: 29m24s, p50: 0s, p90: 1h, p95: 1h, p99: 1h}
correction:
  policy: gang
  factors: {all: {mean: 1, p90: 1}}
# written by gangplan, sha256:353e2955ec4a5de9668cac6d3e36b0214d1569a08c9c700724b4ca4877d60a23 (backtest)
