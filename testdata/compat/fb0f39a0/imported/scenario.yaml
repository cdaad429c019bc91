apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [host]
  nodes:
    - {name: n0, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n0}}
    - {name: n1, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n1}}
    - {name: n2, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n2}}
    - {name: n3, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n3}}
    - {name: n4, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n4}}
    - {name: n5, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n5}}
    - {name: n6, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n6}}
    - {name: n7, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n7}}
    - {name: n8, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n8}}
    - {name: n9, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n9}}
    - {name: n10, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n10}}
    - {name: n11, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n11}}
    - {name: n12, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n12}}
    - {name: n13, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n13}}
    - {name: n14, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n14}}
    - {name: n15, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n15}}
  imported: true
workload:
  trace:
    file: workloads.jsonl
  logged:
    policy:
      name: per-pod
      ties: random
  inDump: {lab/train: 'Job lab/train is stuck now, with 7 of 8 pods running. It has held 56 GPUs since 2026-03-02 09:00:00 UTC (168.0 GPU-hours). Its other pods do not exist, as when a ResourceQuota or a webhook refuses them: see the job''s events.'}
queues:
  - {name: others, unlimited: true}
  - {name: lab, quota: {gpu: 64}}
policies:
  - {name: per-pod}
  - {name: gang, podPreemption: "on"}
ties: random
resourceQuotas: true
notice:
  after: 1h
  action: suspend
timing:
  preset: logged
  termination: 1s
assumed: ['guessed: the run time of 2 jobs (lab/train, lab/notebook): the dump shows no end, so it is the median of the jobs that ran at least as long', 'each namespace with a ResourceQuota on GPUs is a queue with that quota, and the queue others has the rest', 'guessed: no known topology labels were found, so the cluster is flat: name yours with --levels']
# workloads.jsonl sha256:236f8883ffcbd55f5cabc18c8b953dc6cca1b1d917eaab597810621037098e29
# written by gangplan, sha256:09efeca61edc88cc1ac845bc07e0bf3da6cd71f27572b4b7b100fd55678d91f9 (cluster import)
