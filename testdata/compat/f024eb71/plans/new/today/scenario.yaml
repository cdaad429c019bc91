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
  synthetic:
    mix: llm # llm, deep-learning or pretraining; if you know your teams' jobs, list them instead
    jobs: 100
    demandGPUs: 51.2 # the GPUs that the jobs ask for on average
    largestJobGPUs: 32 # a power of two; larger jobs of the mix shrink to it, and run longer
    checkpointCost: 0s # the pause of a job of 32 GPUs or more, after every 30m
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: kubernetes
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies:
  - {name: gang-topology, ties: random}
ties: random
notice: {after: 1h, action: suspend}
waitForPodsReady: {}
packing: true
fabric:
  profile: h100-ndr
  levels:
    rack:
      oversubscription: 4
assumed:
  - "as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription); a job takes its duration at its best placement"
# written by gangplan, sha256:eeef157e312a1765483187ab2233a870fb722bf1ac375b84ffd17cc32ef6430b (plan)
