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
  trace:
    file: "../../jobs.csv"
queues:
  - {name: vision, resourceGroups: [{flavors: [{name: gpu, quota: {gpu: 8, cpu: 96, memory: 768Gi}}]}], cohort: "shared"}
  - {name: speech, resourceGroups: [{flavors: [{name: gpu, quota: {gpu: 8, cpu: 96, memory: 768Gi}}]}], cohort: "shared"}
flavors:
  - {name: gpu}
policies: [{name: gang, podPreemption: "on", version: "0.19"}]
kueue: "0.19"
resources:
  quotaCheckStrategy: BlockUndeclared
assumed: ['Kueue is taken to be 0.19, without waitForPodsReady: the files show neither its version (--kueue) nor its Configuration', 'guessed: no known topology labels were found, so the cluster is flat: name yours with --levels']
# written by gangplan, sha256:69a20de42a9f5ab7db5b37e139b11f1b1ec05888270fc2cb53b97a6d79c13b81
