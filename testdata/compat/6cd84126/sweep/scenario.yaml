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
  logged: {policyFromFlag: true}
  trace:
    file: "../../98855af8/jobs.csv"
    sortRows: true
  models: llm
  start: empty
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [per-pod, gang, gang-topology]
ties: random
notice: {after: 1h, action: suspend}
waitForPodsReady: {}
fabric: {profile: h100-ndr, levels: {"rack": {oversubscription: 4}}}
assumed:
  - "as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)"
  - "as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)"
replays: 2
steps: true
# written by gangplan, sha256:998fcb7b6b9f2244688568f16b4b67e46718d416ded730d29f4371f23f0aa77f (sweep)
