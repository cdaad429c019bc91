apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [block, rack, host]
  nodes:
    - {name: a-0, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, cpu: 127900m, memory: 1056361Mi, pods: 110, path: [b0, r0], labels: {pool: reserved}}
    - {name: a-1, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, cpu: 127900m, memory: 1056361Mi, pods: 110, path: [b0, r0], labels: {pool: reserved}}
    - {name: a-2, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, cpu: 127900m, memory: 1056361Mi, pods: 110, path: [b0, r1], labels: {pool: reserved}}
    - {name: a-3, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, cpu: 127900m, memory: 1056361Mi, pods: 110, path: [b0, r1], labels: {pool: reserved}}
    - {name: s-0, gpus: 8, gpuModel: NVIDIA-A100-SXM4-80GB, cpu: 95, memory: 680Gi, pods: 110, path: [b1, r2], labels: {pool: spot}, taints: [{key: spot, effect: NoSchedule}]}
    - {name: s-1, gpus: 8, gpuModel: NVIDIA-A100-SXM4-80GB, cpu: 95, memory: 680Gi, pods: 110, path: [b1, without-label-s-1], labels: {pool: spot}, taints: [{key: spot, effect: NoSchedule}]}
    - {name: x-0, gpus: 4, gpuModel: Tesla-T4, cpu: 30, memory: 120Gi, pods: 110, path: [b2, r9], labels: {pool: old}}
  topology: fabric
workload:
  trace:
    file: workloads.jsonl
queues:
  - {name: research, strategy: BestEffortFIFO, resourceGroups: [{flavors: [{name: reserved, quota: {gpu: 24, cpu: 400, memory: 3Ti}, borrowingLimit: {gpu: 8}}, {name: spot, quota: {gpu: 24, cpu: 300, memory: 2Ti}}]}], flavorFungibility: {whenCanBorrow: MayStopSearch, whenCanPreempt: TryNextFlavor}, cohort: lab, preemption: {withinClusterQueue: LowerPriority, reclaimWithinCohort: Any}}
  - {name: students, resourceGroups: [{flavors: [{name: reserved, quota: {gpu: 8, cpu: 100, memory: 1Ti}, lendingLimit: {gpu: 4}}]}], cohort: lab, fairWeight: 2}
cohorts:
  - {name: lab, parent: company}
flavors:
  - {name: reserved, nodeLabels: {pool: reserved}}
  - {name: spot, nodeLabels: {pool: spot}, nodeTaints: [{key: spot, effect: NoSchedule}], tolerations: [{key: spot, operator: Exists}]}
localQueues:
  - {name: vision/main, clusterQueue: research}
  - {name: class/main, clusterQueue: students}
policies:
  - {name: per-pod}
  - {name: gang, fairSharing: "on", fairStrategies: LessThanOrEqualToFinalShare, gates: PartialAdmission=true}
  - {name: gang-topology, fairSharing: "on", fairStrategies: LessThanOrEqualToFinalShare, gates: PartialAdmission=true}
waitForPodsReady:
  timeout: 10m
  recoveryTimeout: 3m
  requeuingStrategy:
    timestamp: Eviction
    backoffLimitCount: 5
resources:
  quotaCheckStrategy: BlockUndeclared
notModelled: [ClusterQueue.spec.admissionChecksStrategy, Configuration.integrations]
