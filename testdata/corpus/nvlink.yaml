# Covers multi-host NVLink domains, fully sharded training and model parallelism. Racks of nine
# trays share NVLink. Jobs that span racks use the trays' NICs and oversubscribed uplinks. Each
# policy places the same jobs differently.
apiVersion: gangplan/v1
kind: Scenario
name: nvlink
cluster:
  levels: [block, rack, host]
  synthetic: {blocks: 2, racks: 3, hosts: 9, gpus: 4, gpuModel: gb200, nvlinkHosts: 9}
fabric: {profile: gb200-nvl72, rankOrder: topology, levels: {rack: {oversubscription: 3}, block: {oversubscription: 2}}}
workload:
  jobs:
  - {id: sharded, count: 12, submitEvery: 7m, duration: 50m, gpus: 20, model: {name: llama-3-8b, fsdp: true}}
  - {id: cut, count: 8, submit: 3m, submitEvery: 13m, duration: 40m, gpus: 32, model: {gradientGB: 8, compute: 300ms, tensor: 4, pipeline: 2}}
  - {id: wide, count: 3, submit: 30m, submitEvery: 40m, duration: 30m, gpus: 72, model: {name: llama-3-8b, overlap: 0}, checkpoint: {interval: 10m, cost: 10s}}
  - {id: small, count: 30, submitEvery: 3m, duration: 20m, gpus: 2, model: bert-large}
policies: [per-pod, gang, {name: gang-topology, mode: preferred, level: rack}]
notice: {after: 1h, action: restart}
events:
- {at: 1h, node: host-03, do: down}
- {at: 90m, node: host-03, do: up}
