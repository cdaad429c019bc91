apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [host]
  nodes:
    - {name: n0, gpus: 8, cpu: 96, memory: 768Gi, pods: 110, labels: {kubernetes.io/hostname: n0}}
    - {name: n1, gpus: 8, cpu: 96, memory: 768Gi, pods: 110, labels: {kubernetes.io/hostname: n1}}
  imported: true
workload:
  synthetic:
    mix: deep-learning
    jobs: 1000
    load: 0.8
    shares:
      - {queue: vision, gpus: 8, gpusPerPod: 8, cpuPerGPU: 12, memoryPerGPU: 96Gi}
      - {queue: speech, gpus: 8, gpusPerPod: 8, cpuPerGPU: 12, memoryPerGPU: 96Gi}
queues:
  - {name: vision, resourceGroups: [{flavors: [{name: gpu, quota: {gpu: 8, cpu: 96, memory: 768Gi}}]}]}
  - {name: speech, resourceGroups: [{flavors: [{name: gpu, quota: {gpu: 8, cpu: 96, memory: 768Gi}}]}]}
flavors:
  - {name: gpu}
policies:
  - {name: per-pod}
  - {name: gang, podPreemption: "on"}
kueue: "0.19"
resources:
  quotaCheckStrategy: BlockUndeclared
assumed: ['Kueue is taken to be 0.19, without waitForPodsReady: the files show neither its version (--kueue) nor its Configuration', 'guessed: no known topology labels were found, so the cluster is flat: name yours with --levels']
# written by gangplan, sha256:96a07cb2f658e17a197b9a5ee44b3559c53a29852945c087e011fe0912f9bed1
