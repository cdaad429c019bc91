# Twelve Spark applications of a driver and 2 executors arrive on nodes with CPUs for 12 pods.
apiVersion: gangplan/v1
kind: Scenario
name: spark
cluster:
  nodes: [{name: node, count: 4, gpus: 3, cpu: 12, memory: 96Gi}]
workload:
  jobs:
  - id: app
    count: 12
    duration: 1h
    pods: 2
    gpusPerPod: 1
    cpuPerPod: 4
    memoryPerPod: 16Gi
    spark: {driver: {cpu: 4, memory: 8Gi}}
until: 4h
policies: [per-pod, gang, volcano, yunikorn]
