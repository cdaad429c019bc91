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
  logged: {policyFromFlag: true, policy: slurm}
  trace:
    file: "../../../inputs/slurm/sacct.txt"
    sortRows: true
    readRequests: true
  holes:
    - {lacks: other-users, detail: "the jobs of other users, which PrivateData=jobs hides: let an operator take the dump"}
  inDump:
    "101": "Job 101 has waited for 2.0 hours. Slurm's reason is PartitionNodeLimit. Account vision is at its limit: GrpTRES is 4 GPUs, 0 are in use, and the job needs 16."
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane, and `logged`
# the same without the start-up, which the durations of a log include.
timing: logged
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [{name: slurm}]
ties: random
notice: {after: 1h, action: suspend}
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
assumed: ['as generated, fabric h100-ndr', 'not modelled: the site''s past reservations and drains, which no file has; gangplan cluster dump --slurm collects them', 'guessed training models are left out, so jobs take their logged times; workload.rules can state the real ones']

scale:
  quotas: proportional
# written by gangplan, sha256:c2123993d9955a0e664eeaaaa02d79f99466bfcfe276f2fc53e414b64747967f (advise)
