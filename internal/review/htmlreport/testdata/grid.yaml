# Eighteen cells in three axes, with two replays each. The names are markup, and must stay text.
apiVersion: gangplan/v1
kind: Study
name: </title><b>grid
keep: summary
scenario:
  cluster: {synthetic: {hosts: 2, gpus: 8}}
  prices: {currency: <b>EUR, gpuHour: {default: 2}}
  policies: [per-pod, {name: gang, as: </script><b>gang}]
  today: per-pod
  replays: 2
  workload:
    jobs:
    - {id: small, count: 6, duration: 2h, gpus: 3}
    - {id: medium, count: 3, submit: 20m, duration: 1h, pods: 3, gpusPerPod: 4}
    - {id: late, count: 5, submit: 3h, duration: 45m, pods: 2, gpusPerPod: 4}
    - {id: <b>wide, submit: 9h, duration: 1h, pods: 2, gpusPerPod: 8}
matrix:
  nodes: [1, 2, 3]
  <b>start:
    "</td><b>slow & late": {timing.start.median: 20m}
    "quick": {timing.start.median: 5m}
    "at once": {}
