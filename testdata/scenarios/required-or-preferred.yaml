# Required rack or preferred rack: wait, or run slower? Four racks of eight hosts whose uplinks
# are oversubscribed 16:1, and gangs of three, five and seven hosts that do not fill a rack
# evenly. Under "required" a gang waits until one rack has room for it; under "preferred" it
# takes hosts of several racks and runs at the speed of their uplinks.
apiVersion: gangplan/v1
kind: Scenario
name: required or preferred
cluster: {synthetic: {racks: 4, hosts: 8, gpus: 8, gpuModel: h100}}
fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 16}}}
workload:
  jobs:
  - {id: a, count: 80, submitEvery: 61m, duration: 3h, gpus: 40, model: {name: llama-3-8b, fsdp: true}}
  - {id: b, count: 90, submit: 7m, submitEvery: 53m, duration: 2h, gpus: 24, model: {name: llama-3-8b, fsdp: true}}
  - {id: c, count: 40, submit: 13m, submitEvery: 119m, duration: 1h, gpus: 56, model: {name: llama-3-8b, fsdp: true}}
scale: {load: 1.25}
policies:
- {name: gang-topology, as: required, mode: required, level: rack}
- {name: gang-topology, as: preferred, mode: preferred, level: rack}
