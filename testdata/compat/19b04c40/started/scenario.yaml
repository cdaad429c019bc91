# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 1, hosts: 2, gpus: 8}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` replays a part of it.
workload:
  trace:
    file: "../jobs.csv"
  start: warm
  models: llm
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane.
timing: instant
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [per-pod, gang, gang-topology]
fabric: h100-ndr
assumed:
  - "as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)"
  - "as generated, fabric h100-ndr; a job takes its duration at its best placement"
# written by gangplan, sha256:a50e3d553184b08840c50f48ed4ba815d29fb2a9fd4d4eec0144f4c6dca4800d
