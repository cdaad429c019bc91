# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 1, hosts: 4, gpus: 8}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  logged: {policyFromFlag: true, policy: {name: gang}}
  trace:
    file: "../../../inputs/classes.csv"
    sortRows: true
    readRequests: true
    skipOtherNodes: true
    namespaceIsTenant: true
    findQueues: true
    readTiers: true
    keepPeriod: true
    priorities: order
  rules:
    - {when: {queue: llm}, set: {queue: others}}
    - {when: {queue: vision}, set: {queue: others}}
  start: empty
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies:
  - {name: gang, ties: random}
ties: random
notice: {after: 1h, action: suspend, rejectUnfit: true}
waitForPodsReady: {}
keepHardQuotas: true
fabric: h100-ndr
assumed: ['as generated, fabric h100-ndr', 'guessed training models are left out, so jobs take their logged times; workload.rules can state the real ones']
queues:
  - {name: others}
record:
  match:
    policy: gang
    nodes: 4
    error: 1.0207
    recorded: {max: 7h41m, mean: 1h13m25s, p50: 0s, p90: 3h26m, p95: 4h24m, p99: 5h42m}
    simulated: {max: 7h41m4s184ms, mean: 1h14m46s665ms, p50: 2s103ms, p90: 3h26m4s147ms, p95: 4h24m8s302ms, p99: 5h42m4s189ms}
    baseline: {}
    today: {max: 7h41m4s184ms, mean: 1h14m46s665ms, p50: 2s103ms, p90: 3h26m4s147ms, p95: 4h24m8s302ms, p99: 5h42m4s189ms}
    floor: {max: 0s, mean: 0s, p50: 0s, p90: 0s, p95: 0s, p99: 0s}
    lowFloor: {max: 0s, mean: 0s, p50: 0s, p90: 0s, p95: 0s, p99: 0s}
correction:
  policy: gang
  factors: {all: {mean: 0.9995, p90: 0.9996}}
scale:
  quotas: proportional
# written by gangplan, sha256:0565351fdb04cda7bcafdfaa26f652350a0482c23c2bc1e54c38452ac5eaa91d (plan)
