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
    file: "../../98855af8/jobs.csv"
    sortRows: true
  models: llm
  rules:
    - {when: {queue: llm}, set: {queue: llm}}
    - {when: {queue: speech}, set: {queue: speech}}
    - {when: {queue: vision}, set: {queue: vision}}
  start: warm
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [per-pod, gang, gang-topology]
ties: random
notice: {after: 1h, action: suspend}
waitForPodsReady: {}
fabric:
  profile: h100-ndr
  levels:
    rack:
      oversubscription: 4
assumed: ['as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)', 'as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)', 'pods are spread here, which the recorded waits do not confirm']
replays: 2
queues:
  - {name: llm, quota: {gpu: 48}}
  - {name: speech, quota: {gpu: 16}}
  - {name: vision, quota: {gpu: 32}}
scale:
  quotas: proportional
steps: true
today: "gang"
# written by gangplan, sha256:25d9bf0e867c41ad45806aca18798127abede5af879d7fdfe70848a3adaddda2 (sweep)
