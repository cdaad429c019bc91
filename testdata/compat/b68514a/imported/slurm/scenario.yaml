# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  levels: [spine, leaf, host]
  nodes:
    - {name: gpu01, gpus: 4, gpuModel: h100, cpu: 224, memory: 500Gi, path: [spine, leaf1]}
    - {name: gpu02, gpus: 4, gpuModel: h100, cpu: 224, memory: 500Gi, path: [spine, leaf1]}
    - {name: gpu03, gpus: 4, gpuModel: h100, cpu: 224, memory: 500Gi, path: [spine, leaf1]}
    - {name: gpu04, gpus: 4, gpuModel: h100, cpu: 224, memory: 500Gi, path: [spine, leaf1]}
    - {name: gpu05, gpus: 4, gpuModel: h100, cpu: 224, memory: 500Gi, path: [spine, leaf2]}
    - {name: gpu06, gpus: 4, gpuModel: h100, cpu: 224, memory: 500Gi, path: [spine, leaf2]}
    - {name: gpu07, gpus: 4, gpuModel: h100, cpu: 224, memory: 500Gi, path: [spine, leaf2]}
    - {name: gpu09, gpus: 4, gpuModel: h100, cpu: 224, memory: 500Gi, path: [spine, leaf2]}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` replays a part of it.
workload:
  trace:
    file: "../../inputs/slurm/sacct.txt"
  models: llm
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane.
timing: instant
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [per-pod, gang, gang-topology]
fabric: {profile: h100-ndr, levels: {"leaf": {oversubscription: 4}}}
# written by gangplan, sha256:e093cd8fc85d3e24eb7a721a60f211125454e4c9004cafa91185d6393d490cf4
