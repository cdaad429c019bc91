# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 2, hosts: 4, gpus: 8}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  logged: {policyFromFlag: true, policy: {name: gang, profile: pack}}
  trace:
    file: "../../../inputs/quotas.csv"
    sortRows: true
    readRequests: true
    skipOtherNodes: true
    namespaceIsTenant: true
    findQueues: true
  rules:
    - {when: {queue: audio}, set: {queue: audio}}
    - {when: {queue: nlp}, set: {queue: nlp}}
    - {when: {queue: vision}, set: {queue: vision}}
  start: empty
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [{name: gang, profile: "pack", ties: "random"}]
ties: random
notice: {after: 1h, action: suspend, rejectUnfit: true}
waitForPodsReady: {}
fabric:
  profile: h100-ndr
  levels:
    rack:
      oversubscription: 4
assumed: ['as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)', 'guessed training models are left out, so jobs take their logged times; workload.rules can state the real ones', 'the quotas are the peaks at which jobs waited, as with --quotas audio=16,nlp=24,vision=24', 'the scheduler packs pods here, since only that matches the recorded waits']
packing: true
queues:
  - {name: audio, quota: {gpu: 16}, cohort: "shared"}
  - {name: nlp, quota: {gpu: 24}, cohort: "shared"}
  - {name: vision, quota: {gpu: 24}, cohort: "shared"}
resourceQuotas: true
scale:
  quotas: proportional
record:
  match:
    policy: gang
    nodes: 8
    error: 1.0005
    recorded: {max: 19h28m, mean: 54m23s200ms, p50: 0s, p90: 3h58m, p95: 5h36m, p99: 10h32m}
    simulated: {max: 19h28m24s709ms, mean: 54m25s248ms, p50: 57ms, p90: 3h58m6s212ms, p95: 5h36m6s285ms, p99: 10h32m16s503ms}
    baseline: {}
    today: {max: 19h28m24s709ms, mean: 54m25s248ms, p50: 57ms, p90: 3h58m6s212ms, p95: 5h36m6s285ms, p99: 10h32m16s503ms}
    meanToday: {max: 19h28m14s109ms, mean: 54m25s974ms, p50: 56ms, p90: 3h58m26s198ms, p95: 5h36m17s85ms, p99: 10h32m7s103ms}
    floor: {max: 0s, mean: 0s, p50: 0s, p90: 0s, p95: 0s, p99: 0s}
    lowFloor: {max: 0s, mean: 0s, p50: 0s, p90: 0s, p95: 0s, p99: 0s}
  changes: [borrowing]
correction:
  policy: gang
  factors: {all: {mean: 0.9995, p90: 0.9994}}
# written by gangplan, sha256:b0a40c6b78bd599e1ba443e595f7560f8a0e2b452bf262850e5987682a1402b3 (advise)
