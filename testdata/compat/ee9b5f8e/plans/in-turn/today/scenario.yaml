# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 1, hosts: 16, gpus: 8}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  logged: {policyFromFlag: true, policy: {name: backfill}}
  trace:
    file: "../../../inputs/partial.csv"
    sortRows: true
    readRequests: true
  start: empty
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies:
  - {name: backfill}
ties: random
notice: {after: 1h, action: suspend}
waitForPodsReady: {}
fabric: h100-ndr
assumed: ['as generated, fabric h100-ndr', 'one queue for all jobs, without quotas for tenants', 'guessed training models are left out, so jobs take their logged times; workload.rules can state the real ones']
record:
  match:
    policy: backfill
    nodes: 16
    error: 26.5511
    recorded: {max: 2d53m54s, mean: 22h41m39s502ms, p50: 1d2h44m29s, p90: 1d17h37m9s, p95: 1d20h42m9s, p99: 1d23h24m51s}
    simulated: {max: 13h37m30s, mean: 1h56m47s410ms, p50: 0s, p90: 6h23m33s, p95: 8h21m45s, p99: 10h57m53s}
    baseline: {max: 1d17h47m30s, mean: 6h38m43s398ms, p50: 3h34m16s, p90: 18h24s, p95: 22h13m45s, p99: 1d17h5m33s}
    today: {max: 13h37m30s, mean: 1h56m47s410ms, p50: 0s, p90: 6h23m33s, p95: 8h21m45s, p99: 10h57m53s}
    floor: {max: 2d53m54s, mean: 22h30m12s183ms, p50: 1d2h44m29s, p90: 1d17h37m9s, p95: 1d20h42m9s, p99: 1d23h24m51s}
    lowFloor: {max: 2d53m54s, mean: 21h43m2s743ms, p50: 1d2h44m29s, p90: 1d17h37m9s, p95: 1d20h42m9s, p99: 1d23h24m51s}
correction:
  policy: backfill
  factors: {all: {mean: 3.5116, p90: 2.3984}, gpus_2_8: {mean: 3.5116, p90: 2.3984}}
# written by gangplan, sha256:113420bdcac1beaddce7691c0ae8ea01691ad06045ac5cac387da0e3ef775525 (plan)
