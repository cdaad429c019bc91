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
  logged: {policyFromFlag: true, policy: {name: gang}}
  trace:
    file: "../inputs/quotas.csv"
    sortRows: true
    readRequests: true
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
notice: {after: 1h, action: suspend}
waitForPodsReady: {}
fabric:
  profile: h100-ndr
  levels:
    rack:
      oversubscription: 4
assumed: ['as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)', 'as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)']
replays: 1
queues:
  - {name: audio, quota: {gpu: 16}}
  - {name: nlp, quota: {gpu: 24}}
  - {name: vision, quota: {gpu: 24}}
today: "gang"
# written by gangplan, sha256:32dc1446939581907b2f20e48f0e272940819b2edce7a3ac1be63465d2e5c6e3 (sweep)
