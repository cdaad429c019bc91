# Four racks of GB200 NVL72: 18 trays of four GPUs in one NVLink domain. Eight jobs of 28 GPUs
# train fully sharded; two of them fill a rack but for four trays. In one rack a job exchanges
# over NVLink, across racks over the four NICs of each tray. kube-scheduler spreads their
# pods; Kueue's topology keeps each job in a rack.
apiVersion: gangplan/v1
kind: Scenario
name: NVL72
cluster:
  levels: [rack, host]
  synthetic: {racks: 4, hosts: 18, gpus: 4, gpuModel: gb200, nvlinkHosts: 18}
fabric: {profile: gb200-nvl72, rankOrder: topology}
workload:
  jobs:
  - {id: train, count: 8, submitEvery: 1m, duration: 6h, gpus: 28, model: {name: llama-3-8b, fsdp: true}}
policies:
- {name: gang, ties: random}
- {name: gang-topology, mode: preferred, level: rack}
until: 12h
