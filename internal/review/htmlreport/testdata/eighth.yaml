# A gang of eight arrives at 10m and lacks one GPU until 1h. Under per-pod it holds the other seven
# for those 50 minutes, which cost 7 x 50/60 x 6 = 35. The names are markup, and must stay text.
apiVersion: gangplan/v1
kind: Scenario
name: </title><b>eighth
notModelled: [<b>volumes]
cluster: {nodes: [{name: <b>host, gpus: 8}]}
prices: {currency: <b>EUR, gpuHour: {default: 6}}
policies: [per-pod, {name: gang, as: </svg><b>gang}]
workload:
  jobs:
  - {id: small, tenant: speech, duration: 1h, gpus: 1}
  - {id: </script><b>, tenant: </text><b>, submit: 10m, duration: 30m, pods: 8, gpusPerPod: 1}
