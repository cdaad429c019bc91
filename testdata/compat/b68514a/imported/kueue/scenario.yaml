apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [block, rack, host]
  nodes:
    - {name: a-0, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, cpu: 127900m, memory: 1056361Mi, pods: 110, path: [b0, r0], labels: {cloud.example.com/block: b0, cloud.example.com/rack: r0, kubernetes.io/arch: amd64, kubernetes.io/hostname: a-0, nvidia.com/gpu.product: NVIDIA-H100-80GB-HBM3, pool: reserved}, resources: {ephemeral-storage: 1Ti}}
    - {name: a-1, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, cpu: 127900m, memory: 1056361Mi, pods: 110, path: [b0, r0], labels: {cloud.example.com/block: b0, cloud.example.com/rack: r0, kubernetes.io/hostname: a-1, nvidia.com/gpu.product: NVIDIA-H100-80GB-HBM3, pool: reserved}}
    - {name: a-2, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, cpu: 127900m, memory: 1056361Mi, pods: 110, path: [b0, r1], labels: {cloud.example.com/block: b0, cloud.example.com/rack: r1, kubernetes.io/hostname: a-2, nvidia.com/gpu.product: NVIDIA-H100-80GB-HBM3, pool: reserved}}
    - {name: a-3, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, cpu: 127900m, memory: 1056361Mi, pods: 110, path: [b0, r1], labels: {cloud.example.com/block: b0, cloud.example.com/rack: r1, kubernetes.io/hostname: a-3, nvidia.com/gpu.product: NVIDIA-H100-80GB-HBM3, pool: reserved}}
    - {name: s-0, gpus: 8, gpuModel: NVIDIA-A100-SXM4-80GB, cpu: 95, memory: 680Gi, pods: 110, path: [b1, r2], labels: {cloud.example.com/block: b1, cloud.example.com/rack: r2, kubernetes.io/hostname: s-0, nvidia.com/gpu.product: NVIDIA-A100-SXM4-80GB, pool: spot}, taints: [{key: spot, effect: NoSchedule}]}
    - {name: s-1, gpus: 8, gpuModel: NVIDIA-A100-SXM4-80GB, cpu: 95, memory: 680Gi, pods: 110, path: [b1, without-label-s-1], labels: {cloud.example.com/block: b1, kubernetes.io/hostname: s-1, nvidia.com/gpu.product: NVIDIA-A100-SXM4-80GB, pool: spot}, taints: [{key: spot, effect: NoSchedule}]}
    - {name: x-0, gpus: 4, gpuModel: Tesla-T4, cpu: 30, memory: 120Gi, pods: 110, path: [b2, r9], labels: {cloud.example.com/block: b2, cloud.example.com/rack: r9, kubernetes.io/hostname: x-0, nvidia.com/gpu.product: Tesla-T4, pool: old}}
  topology: fabric
  levelLabels: {cloud.example.com/block: block, cloud.example.com/rack: rack}
  objects: objects.yaml
  imported: true
workload:
  trace:
    file: workloads.jsonl
queues:
  - {name: research, strategy: BestEffortFIFO, resourceGroups: [{flavors: [{name: reserved, quota: {gpu: 24, cpu: 400, memory: 3Ti}, borrowingLimit: {gpu: 8}}, {name: spot, quota: {gpu: 24, cpu: 300, memory: 2Ti}}]}], flavorFungibility: {whenCanBorrow: MayStopSearch, whenCanPreempt: TryNextFlavor}, cohort: lab, preemption: {withinClusterQueue: LowerPriority, reclaimWithinCohort: Any}}
  - {name: students, resourceGroups: [{flavors: [{name: reserved, quota: {gpu: 8, cpu: 100, memory: 1Ti}, lendingLimit: {gpu: 4}}]}], cohort: lab, fairWeight: 2}
cohorts:
  - {name: lab, parent: company}
flavors:
  - {name: reserved, nodeLabels: {pool: reserved}, topologyName: fabric, topologyLabels: [cloud.example.com/block, cloud.example.com/rack]}
  - {name: spot, nodeLabels: {pool: spot}, nodeTaints: [{key: spot, effect: NoSchedule}], tolerations: [{key: spot, operator: Exists}], topologyName: fabric, topologyLabels: [cloud.example.com/block, cloud.example.com/rack]}
localQueues:
  - {name: vision/main, clusterQueue: research}
  - {name: class/main, clusterQueue: students}
policies:
  - {name: per-pod}
  - {name: gang, fairSharing: "on", fairStrategies: LessThanOrEqualToFinalShare, gates: PartialAdmission=true, podPreemption: "on"}
  - {name: gang-topology, fairSharing: "on", fairStrategies: LessThanOrEqualToFinalShare, gates: PartialAdmission=true, mode: unconstrained, podPreemption: "on"}
kueue: "0.19"
waitForPodsReady:
  timeout: 10m
  recoveryTimeout: 3m
  requeuingStrategy:
    timestamp: Eviction
    backoffLimitCount: 5
resources:
  quotaCheckStrategy: BlockUndeclared
notModelled: [ClusterQueue.spec.admissionChecksStrategy, feature gate ConcurrentAdmission=true]
assumed: ['Kueue is taken to be 0.19: the files do not show its version (--kueue)']
# workloads.jsonl sha256:99d215531b5b779ab2418601182aef891d832b488d102af5820ea565cc799ff8
# written by gangplan, sha256:d9211b49b2b26e36d272efdaef57819fdee69d5b6876e78a44a6fdddf82235b2
