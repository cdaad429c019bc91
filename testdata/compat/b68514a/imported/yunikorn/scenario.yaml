apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [host]
  nodes:
    - {name: a1, gpus: 8, cpu: 128, memory: 1Ti}
    - {name: a2, gpus: 8, cpu: 128, memory: 1Ti}
    - {name: b1, gpus: 8, cpu: 128, memory: 1Ti, labels: {row: b}}
    - {name: b2, gpus: 8, cpu: 128, memory: 1Ti}
  imported: true
workload:
  trace:
    file: workloads.jsonl
queues:
  - {name: lab.vision_team, quota: {gpu: 16}, cohort: root, borrowingLimit: {gpu: 8}}
  - {name: default, quota: {gpu: 16}, cohort: root}
cohorts:
  - {name: root, quota: {gpu: 0}}
policies:
  - {name: yunikorn, nodeSort: binpacking, queues: 'root, root.lab(max.gpu=24), root.lab.vision_team(guaranteed.cpu=200.5 guaranteed.gpu=16 preemption.delay=10s priority.offset=10), root.default', weights: gpu=4 cpu=1}
  - {name: per-pod}
  - {name: gang, podPreemption: "on"}
notModelled: [queues.yaml.partitions.queues.queues.queues.maxapplications]
assumed: ['the queues are those of yunikorn: other policies see one cohort with their GPU shares and limits']
# workloads.jsonl sha256:eed93b2bb5db787c12df927afd56e360858e6c1fc8b2e560140ff77051b72c10
# written by gangplan, sha256:8f7f710e844af77cb9804f5bf008b5890f0e1ba7f3117ad0b57bcc619df67cc3
