apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8, gpuModel: a100}}
workload: {jobs: [{id: small, count: 80, submitEvery: 3h, duration: 2h, gpus: 8}, {id: wide, count: 40, submitEvery: 6h, duration: 2h, gpus: 16}]}
policies: [{name: gang}]
reference: {gpuModel: a100}
speeds: {a100: 1, h100: 2}
prices: {currency: USD, nodeHour: {a100: 12}}
offers:
  - {name: a100, gpus: 8, gpuModel: a100, nodeHour: 12}
  - {name: h100, gpus: 8, gpuModel: h100, nodeHour: 20}
  - {name: b200, gpus: 8, gpuModel: b200, nodeHour: 30}
# written by gangplan, sha256:09f0002865e696716b25758613996fb820616a630c667e3bbf446955e78b5d49 (advise)
