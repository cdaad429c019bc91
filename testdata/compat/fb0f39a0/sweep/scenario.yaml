# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 1, hosts: 8, gpus: 4}
  gpuModels: {'a[01-04]': 'host-[0-3]', 'b[01-04]': 'host-[4-7]'}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  logged: {policyFromFlag: true, policy: {name: backfill}}
  trace:
    file: "../inputs/pools.txt"
    sortRows: true
    readRequests: true
  models: llm
  rules:
    - {when: {class: {partition: new}}, set: {gpuModels: ['a[01-04]']}}
    - {when: {class: {partition: old}}, set: {gpuModels: ['b[01-04]']}}
    - {set: {queue: others}}
    - {when: {partition: new}, set: {queue: others}}
    - {when: {partition: old}, set: {queue: others}}
  start: empty
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [per-pod, gang, gang-topology]
ties: random
notice: {after: 1h, action: suspend}
waitForPodsReady: {}
fabric: h100-ndr
assumed: ['as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)', 'as generated, fabric h100-ndr', 'each job keeps to the pools of nodes that the log''s NodeList shows for its class: a[01-04]=4,b[01-04]=4']
replays: 2
queues:
  - {name: others}
# written by gangplan, sha256:79dd47559d2f6475f1bfa7bdb9ec12a9f844b9bc230cb115fc2313e2916f56ad (sweep)
