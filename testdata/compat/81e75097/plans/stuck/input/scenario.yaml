apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [host]
  nodes:
    - {name: n0, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n0, pool: gpu}}
    - {name: n1, gpus: 8, cpu: 96, memory: 900Gi, pods: 110, labels: {kubernetes.io/hostname: n1, pool: gpu}}
    - {name: n2, gpus: 8, cpu: 95, memory: 868Gi, pods: 109, labels: {kubernetes.io/hostname: n2, pool: gpu}}
  imported: true
workload:
  trace:
    file: workloads.jsonl
  logged:
    policy:
      name: per-pod
      ties: random
policies:
  - {name: per-pod}
  - {name: gang, podPreemption: "on"}
ties: random
notice:
  after: 1h
  action: suspend
timing:
  preset: logged
  termination: 1s
assumed: ['guessed: the run time of 1 job (lab/train): the dump shows no end, so it is the median of the jobs that ran at least as long', 'pods that belong to no job (1, with 0 GPUs) keep their share of the nodes throughout: it is not part of the capacity', 'guessed: no known topology labels were found, so the cluster is flat: name yours with --levels']
# workloads.jsonl sha256:53851afd6b1f6ab079b401bb1be0dfbe498dc208712cec2b64c8d75f5d55d0e1
# written by gangplan, sha256:e6628e29df9b884cef74326c9400a6cbf553e63ab3ba2c10f7b28336e90d3901 (cluster import)
