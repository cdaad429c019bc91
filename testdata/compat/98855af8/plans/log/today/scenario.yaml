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
    file: "../../../jobs.csv"
    sortRows: true
  rules:
    - {when: {queue: llm}, set: {queue: llm}}
    - {when: {queue: speech}, set: {queue: speech}}
    - {when: {queue: vision}, set: {queue: vision}}
  start: warm
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane.
timing: instant
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies:
  - {name: gang}
waitForPodsReady: {}
fabric: {profile: h100-ndr, levels: {"rack": {oversubscription: 4}}}
assumed: ['as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)', 'timing instant: pods start and stop without delay', 'guessed training models are left out, so jobs take their logged times; workload.rules can state the real ones']
queues:
  - {name: llm, quota: {gpu: 48}}
  - {name: speech, quota: {gpu: 16}}
  - {name: vision, quota: {gpu: 32}}
prices: {currency: "USD", gpuHour: {default: 2.50}}
record:
  match:
    policy: gang
    nodes: 12
    error: 1.4099
    recorded: {max: 1d12h5m, mean: 3h23m57s800ms, p50: 5m, p90: 11h3m, p95: 19h50m, p99: 1d9h35m}
    simulated: {max: 1d10h10m, mean: 2h44m53s800ms, p50: 0s, p90: 8h54m, p95: 17h56m, p99: 1d1h7m}
    baseline: {max: 1d10h10m, mean: 2h44m53s800ms, p50: 0s, p90: 8h54m, p95: 17h56m, p99: 1d1h7m}
correction:
  policy: gang
  factors: {all: {mean: 1.3399, p90: 1.1631}}
scale:
  quotas: proportional
# written by gangplan, sha256:a5e4a6daab1bcb731b96dbe4432da43a9d411b70e96d80610c1762a965db4be3 (plan)
