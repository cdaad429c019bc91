# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  levels: [host]
  nodes:
    - {name: dgx1, gpus: 8, gpuModel: h100, cpu: 64, memory: 500Gi}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` simulates a part of it.
workload:
  trace:
    file: "../../../../19b04c40/dump/sacct.txt"
  holes:
    - {lacks: other-users, detail: "the jobs of other users, which PrivateData=jobs hides: let an operator take the dump"}
  models: llm
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane.
timing: instant
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [slurm, per-pod, gang, gang-topology]
slurm:
  preemption:
    requeueDelay: 12s
  partitions:
    - {name: research, default: true, allowAccounts: [vision]}
  qos:
    - {name: normal}
    - {name: urgent, priority: 10, preempt: [normal], maxTRESPerUser: {gpu: 4}}
  accounts:
    - {name: root}
    - {name: vision, grpTRES: {cpu: 64, gpu: 4}, users: [{name: alice, defaultQOS: normal}]}
    - {name: speech, grpTRES: {gpu: 4}}
  mapToQueues: true
  seen:
    clusterName: falcon
    schedulerType: sched/backfill
fabric: h100-ndr
assumed:
  - "as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)"
  - "as generated, fabric h100-ndr; a job takes its duration at its best placement"
# written by gangplan, sha256:59f94998fbd1024e0cc85d7880d59e4ee0f18e480ff0392f50410935178f19b2 (cluster import)
