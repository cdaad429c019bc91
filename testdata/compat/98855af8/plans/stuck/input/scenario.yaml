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
policies:
  - {name: per-pod}
  - {name: gang, podPreemption: "on"}
assumed: ['guessed: the run time of 1 job (lab/train): the dump shows no end, so it is the median of the jobs that ran at least as long', 'pods outside Kueue (1, with 0 GPUs) keep their share of the nodes throughout: it is not part of the capacity', 'guessed: no known topology labels were found, so the cluster is flat: name yours with --levels']
# workloads.jsonl sha256:53851afd6b1f6ab079b401bb1be0dfbe498dc208712cec2b64c8d75f5d55d0e1
# written by gangplan, sha256:4d22ac2ea9dbb00b0974a8b39bc6040d2336dbd20e41786b922318c768fa26cb (cluster import)
