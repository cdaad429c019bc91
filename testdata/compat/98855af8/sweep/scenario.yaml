# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 1, hosts: 12, gpus: 8}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  logged: {}
  trace:
    file: "../jobs.csv"
    sortRows: true
  models: llm
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane.
timing: instant
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [per-pod, gang, gang-topology]
waitForPodsReady: {}
fabric: h100-ndr
assumed:
  - "as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)"
  - "as generated, fabric h100-ndr"
# written by gangplan, sha256:da5c504d3e41f3c400b15ea72763173d2537821872c9d31da63e440accb4ba3d (sweep)
