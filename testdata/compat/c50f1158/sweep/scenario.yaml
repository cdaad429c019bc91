# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  from: {file: "../inputs/nodes.csv", readResources: true}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  logged: {policyFromFlag: true, policy: {name: gang}}
  trace:
    file: "../inputs/queues.csv"
    sortRows: true
    readRequests: true
    skipOtherNodes: true
  models: llm
  rules:
    - {when: {queue: llm-a100}, set: {queue: llm-a100}}
    - {when: {queue: llm-h100}, set: {queue: llm-h100}}
    - {when: {queue: speech-a100}, set: {queue: speech-a100}}
    - {when: {queue: speech-any}, set: {queue: speech-any}}
    - {when: {queue: speech-h100}, set: {queue: speech-h100}}
    - {when: {queue: speech-l40s}, set: {queue: speech-l40s}}
    - {when: {queue: vision-a100}, set: {queue: vision-a100}}
    - {when: {queue: vision-any}, set: {queue: vision-any}}
    - {when: {queue: vision-h100}, set: {queue: vision-h100}}
    - {when: {queue: vision-l40s}, set: {queue: vision-l40s}}
  start: empty
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [per-pod, gang, gang-topology]
ties: random
notice: {after: 1h, action: suspend}
waitForPodsReady: {}
scale:
  quotas: proportional
fabric:
  profile: h100-ndr
  levels:
    rack:
      oversubscription: 4
assumed: ['as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)', 'as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)', 'jobs waited at the peaks of these queues, which are their quotas here: llm-a100=16,llm-h100=32,speech-a100=14,speech-h100=16,vision-a100=16,vision-h100=16', 'the other queues have their peaks and share the GPUs that are left, as with --quotas llm-a100=16,llm-h100=32,speech-a100=14,speech-any=3,speech-h100=16,speech-l40s=2,vision-a100=16,vision-any=4,vision-h100=16,vision-l40s=8']
replays: 1
queues:
  - {name: llm-a100, quota: {gpu: 16}}
  - {name: llm-h100, quota: {gpu: 32}}
  - {name: speech-a100, quota: {gpu: 14}}
  - {name: speech-any, quota: {gpu: 3}}
  - {name: speech-h100, quota: {gpu: 16}}
  - {name: speech-l40s, quota: {gpu: 2}}
  - {name: vision-a100, quota: {gpu: 16}}
  - {name: vision-any, quota: {gpu: 4}}
  - {name: vision-h100, quota: {gpu: 16}}
  - {name: vision-l40s, quota: {gpu: 8}}
resourceQuotas: true
today: "gang"
# written by gangplan, sha256:b1ade13737036bb9cfd806ab47af3ec6358d6ef5985bda6a2d3d63eb241a8980 (sweep)
