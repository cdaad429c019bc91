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
  logged: {policyFromFlag: true, policy: {name: gang, profile: pack}}
  trace:
    file: "../inputs/quotas.csv"
    sortRows: true
    readRequests: true
    skipOtherNodes: true
    namespaceIsTenant: true
    findQueues: true
  models: llm
  rules:
    - {when: {queue: audio}, set: {queue: audio}}
    - {when: {queue: nlp}, set: {queue: nlp}}
    - {when: {queue: vision}, set: {queue: vision}}
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [per-pod, gang, gang-topology]
ties: random
notice: {after: 1h, action: suspend, rejectUnfit: true}
waitForPodsReady: {}
fabric: h100-ndr
assumed: ['as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)', 'as generated, fabric h100-ndr', 'the scheduler packs pods here, since only that matches the recorded waits']
replays: 1
packing: true
queues:
  - {name: audio, quota: {gpu: 16}}
  - {name: nlp, quota: {gpu: 24}}
  - {name: vision, quota: {gpu: 24}}
resourceQuotas: true
scale:
  quotas: proportional
today: "gang"
# written by gangplan, sha256:2609a0cf089d92bd0c169400d5b42fcf0a190c7e7d0304bab7d9ddd9c7ea2c2d (sweep)
