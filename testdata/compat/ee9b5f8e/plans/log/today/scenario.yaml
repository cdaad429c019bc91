# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 1, hosts: 8, gpus: 8}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  logged: {policyFromFlag: true, policy: {name: gang}}
  trace:
    file: "../../../inputs/quotas.csv"
    sortRows: true
    readRequests: true
  rules:
    - {when: {queue: audio}, set: {queue: others}}
    - {when: {queue: nlp}, set: {queue: others}}
    - {when: {queue: vision}, set: {queue: others}}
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
fabric: h100-ndr
assumed: ['as generated, fabric h100-ndr', 'guessed training models are left out, so jobs take their logged times; workload.rules can state the real ones', 'pods are spread here, which the recorded waits do not confirm']
queues:
  - {name: others}
prices: {currency: "USD", gpuHour: {default: 2.50}}
record:
  match:
    policy: gang
    nodes: 8
    error: 2.588
    recorded: {max: 19h28m, mean: 54m23s200ms, p50: 0s, p90: 3h58m, p95: 5h36m, p99: 10h32m}
    simulated: {max: 7h21m63ms, mean: 10m38s516ms, p50: 54ms, p90: 25m3s182ms, p95: 1h2m59ms, p99: 3h54m85ms}
    baseline: {}
    today: {max: 7h21m63ms, mean: 10m38s516ms, p50: 54ms, p90: 25m3s182ms, p95: 1h2m59ms, p99: 3h54m85ms}
    floor: {max: 12h6m59s937ms, mean: 43m44s684ms, p50: 0s, p90: 3h32m56s818ms, p95: 4h33m59s941ms, p99: 6h37m59s915ms}
    lowFloor: {max: 12h6m59s937ms, mean: 43m44s684ms, p50: 0s, p90: 3h32m56s818ms, p95: 4h33m59s941ms, p99: 6h37m59s915ms}
correction:
  policy: gang
  factors: {all: {mean: 3.6728, p90: 29.0973}}
scale:
  quotas: proportional
# written by gangplan, sha256:2a683d5c762dc368c6de4319002ac5500d06fa7e8eb626ec6b9425deb04d3f1e (plan)
