# Scenario fragments that together use every field. Tests add the missing required fields.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {racks: 8, hosts: 8, gpus: 8}}
workload: {synthetic: {mix: llm, jobs: 200, load: 0.9}}
---
apiVersion: gangplan/v1
kind: Scenario
name: everything at once
encoding: gbk
cluster: {synthetic: {racks: 8, hosts: 8, gpus: 8}}
fabric: h100-ndr
workload: {synthetic: {mix: llm, jobs: 200, load: 0.9}}
policies: [per-pod, gang, gang-topology]
waitForPodsReady: {timeout: 10m}
notice: {after: 2h}
timing: kubernetes
podCreation: interleaved
starvation: {after: 3d}
until: 30d
window: {rule: auto}
sample: 10m
seed: 7
---
cluster:
  topology: gpu-fabric
  levels: [zone, block, rack, host]
  synthetic: {zones: 2, blocks: 2, racks: 4, hosts: 8, gpus: 8, gpuModel: h100, cpu: 128, memory: 1Ti}
---
cluster: {synthetic: {racks: 8, hosts: 18, gpus: 4, gpuModel: gb200, nvlinkHosts: 18}}
---
cluster:
  nodes:
  - {name: n1, gpus: 4, model: a100, cpu: 64, memory: 512Gi, zone: z0, rack: r0, labels: {pool: spot}, taints: [{key: spot, value: cheap, effect: NoSchedule}]}
  - {name: big, gpus: 8, gpuModel: h100, path: [z0, r1], count: 500, pods: 250}
  - {name: tray, gpus: 4, gpuModel: gb200, path: [z0, r2], count: 18, nvlinkDomain: r2}
---
cluster: {from: {file: nodes.csv, sha256: c3c74a32cdb0fbbac8dce90f53c06b89f334ca00455879752b4f711f225539d9}}
---
cluster: {from: {file: switches.csv, gpus: 8}}
---
fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4, efficiency: 0.9}}}
---
fabric:
  profile: custom
  domainBusGBps: 400
  nics: 8
  nicGBps: 50
  netEfficiency: 0.95
  nvls: off
  domainLinks: mesh
  rankOrder: topology
  algorithm: hierarchical
  intra: {a0: 18us, b0: 132, a1: 69us}
  inter: {a0: 60us, b0: 20, a1: 250us}
  hop: 2us
  flows: 16
  contention: none
  levels: {rack: {hostGBps: 12.5}, zone: {latency: 500us}}
---
workload:
  trace: {file: jobs.csv, format: csv, window: {from: 1h, to: 2d, carry: running}, timezone: UTC}
scale: {load: 1.5}
---
workload: {trace: {file: manifests.yaml, duration: 2h}}
until: 7d
---
workload: {trace: {file: openb.csv, arrivalsOnly: true}}
until: 1d
---
workload: {trace: {file: jobs.csv, sha256: d284a95b372576902197699b76ed6cb4328bfaa41c6a06ece5569b8c7811effc}, gang: {gpusPerPod: 1, cpuPerGPU: 8, memoryPerGPU: 64Gi}}
---
workload: {trace: jobs.csv, models: llm}
---
workload: {trace: {file: jobs.csv, more: [{file: jobs.csv, sha256: d284a95b372576902197699b76ed6cb4328bfaa41c6a06ece5569b8c7811effc}]}}
---
workload:
  trace: {file: jobs.csv}
  models:
    byGPUs:
    - {upTo: 8, of: [resnet-50, bert-large]}
    - {of: [llama-3-8b, {name: llama-3-70b, tensor: 8, pipeline: 4}]}
---
workload: {synthetic: {mix: deep-learning, jobs: 500, load: 0.8, startHour: 9}}
---
podDisruptionBudgets:
- {name: web, namespace: online, selector: {matchLabels: {app: web}}, minAvailable: 2}
- {selector: {matchExpressions: [{key: tier, operator: In, values: [a, b]}]}, maxUnavailable: 50%}
workload:
  jobs:
  - id: web
    duration: 7d
    pods: 3
    gpusPerPod: 1
    namespace: online
    labels: {app: web, tier: a}
    preemptionPolicy: Never
    podAntiAffinity: [{level: host, labelSelector: {matchLabels: {app: web}}}]
    podAffinity: [{level: rack, weight: 50, labelSelector: {matchLabels: {app: cache}}, namespaces: [online, shared]}]
    topologySpreadConstraints:
    - {level: rack, maxSkew: 1, minDomains: 2, nodeTaintsPolicy: Honor, nodeAffinityPolicy: Ignore, labelSelector: {matchLabels: {app: web}}}
---
workload:
  jobs:
  - {id: A, duration: 10m, pods: 8, gpusPerPod: 1, queue: default, topology: {unconstrained: true}}
  - {id: small, count: 100, submit: 5m, submitEvery: 30s, duration: 1h, gpus: 4, gpuModels: [h100], priority: -1, tenant: nlp}
  - id: train
    submit: 1h
    duration: 2d
    pods: 16
    gpusPerPod: 8
    cpuPerPod: 96
    memoryPerPod: 768Gi
    minPods: 12
    neverReady: 1
    topology: {preferred: rack}
    model: llama-3-8b
    startup: 90s
    timeLimit: 3d
    requestedTime: 2d
    maximumExecutionTime: 5d
    restarts: [{at: 5h, pod: 3, readyAfter: 2m}, {at: 20h, readyAfter: 10m}]
    checkpoint: {interval: 30m, cost: 30s}
    image: pytorch
    imageSize: 10Gi
  - {id: tasks, completions: 100, pods: 16, gpusPerPod: 1, duration: 20m, plainPods: true}
  - {id: batch, gpus: 8, duration: 1h, podsAtOnce: true, noMinResources: true, preemptable: false}
  - id: restarting
    gpus: 16
    duration: 1h
    maxRetry: 5
    policies: [{event: PodEvicted, action: RestartJob, timeout: 1m, podSet: workers}]
  - id: mpi
    duration: 1h
    podAffinity: [{level: rack}, {topologyKey: zone, weight: 50}]
    podAntiAffinity: [{level: host, weight: 10}]
    topologySpreadConstraints: [{level: rack, maxSkew: 4, whenUnsatisfiable: ScheduleAnyway}]
    podSets:
    - {name: launcher, gpusPerPod: 0, cpuPerPod: 2, memoryPerPod: 4Gi, node: host-00}
    - {name: workers, pods: 4, gpusPerPod: 8, topology: {required: rack}}
  - id: pipeline
    duration: 1h
    podSets:
    - {name: leader, gpusPerPod: 0, topology: {preferred: zone, group: pipeline}}
    - {name: workers, pods: 8, gpusPerPod: 8, topology: {preferred: zone, group: pipeline, slices: [{level: rack, size: 4}]}}
  - {id: cheap, duration: 1h, gpus: 8, tolerations: [{key: spot, operator: Equal, value: cheap, effect: NoSchedule}, {operator: Exists}]}
  - {id: hasty, duration: 1h, gpus: 8, termination: 5s, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}]}
  - {id: chosen, duration: 1h, gpus: 8, nodeSelector: {pool: spot}}
  - id: recent
    duration: 1h
    gpus: 8
    nodeAffinity:
      required: [{matchExpressions: [{key: generation, operator: Gt, values: [8]}, {key: zone, operator: NotIn, values: [b, c]}]}]
      preferred: [{weight: 50, matchExpressions: [{key: pool, operator: Exists}]}]
  - {id: replicas, duration: 1h, pods: 8, gpusPerPod: 4, topology: {sliceOnly: true, slices: [{level: host, size: 2}]}}
  - id: own
    steps: 1000
    gpus: 32
    model: {name: llama-3-8b, gradientGB: 8, compute: 400ms, overlap: 0.3}
  - {id: sharded, duration: 1h, gpus: 64, model: {name: llama-3-8b, fsdp: true}}
---
scale: {load: 1.5, cluster: 2}
---
queues: [{name: a, quota: {gpu: 64}}, {name: b, quota: {gpu: 64}}]
scale: {cluster: 2, quotas: proportional, quotaShares: {a: 3, b: 1}, fixedQuotas: [c], baseGPUs: 128, raiseQuotas: 1.5}
---
scale: {demand: 1.5, samePeaks: true, tenantDemand: {vision: 2}}
workload:
  start: warm
  resample: days
  feedback: true
  fitRequests: false
  logged: {policy: per-pod, policyFromFlag: false, fields: {timing: instant}}
  completeFrom: 1d
  names: {lab/train: lab/job-train-4f2a1}
  inDump: {lab/notebook: It belongs to no job of the trace.}
  services:
    until: 9d
    later: [{job: lab/search, node: host-1, queue: lab, resources: {nvidia.com/gpu: 8}}]
    pods:
    - job: lab/chat
      name: lab/chat-0
      node: host-0
      since: 2026-03-01T00:00
      replica: true
      noJob: true
      cpu: 4
      memory: 8Gi
      resources: {nvidia.com/gpu: 1}
  holes: [{lacks: jobs, detail: the jobs of March}]
  synthetic: {mix: llm, jobs: 10, load: 0.5, submit: 2d}
  rules:
  - when: {tenant: vision, minGPUs: 2, maxGPUs: 8}
    set: {queue: default, priority: 5, checkpoint: {interval: 1h}, topology: {preferred: rack}, model: llama-3-8b, requestedTime: 3d}
  - {when: {queue: default}, set: {priority: 6}}
  - {set: {durationFactor: 0.8, maxDuration: 1d}}
  jobs: [{id: a, count: 4, submitEvery: 1d, duration: 2d, gpus: 8, tenant: vision}]
---
queues:
- {name: research, quota: {gpu: 64, cpu: 1000, memory: 10Ti}}
- {name: prod, strategy: StrictFIFO, quota: {gpu: 448, pods: 500}}
---
resources: {quotaCheckStrategy: BlockUndeclared, excludeResourcePrefixes: [memory]}
---
queues:
- name: research
  cohort: lab
  quota: {gpu: 32}
  borrowingLimit: {gpu: 16}
  lendingLimit: {gpu: 8}
  fairWeight: 2
  preemption:
    withinClusterQueue: LowerPriority
    reclaimWithinCohort: Any
    borrowWithinCohort: {policy: LowerPriority, maxPriorityThreshold: 100}
- {name: students, cohort: lab, quota: {gpu: 8}}
cohorts:
- {name: lab, parent: company, quota: {gpu: 8}, borrowingLimit: {gpu: 8}, lendingLimit: {gpu: 4}, fairWeight: 1}
---
flavors:
- {name: on-demand, nodeLabels: {pool: on-demand}}
- name: spot
  nodeLabels: {pool: spot}
  nodeTaints: [{key: spot, effect: NoSchedule}]
  tolerations: [{key: spot, operator: Exists}]
  gpuModels: [gpu]
queues:
- name: research
  cohort: lab
  resourceGroups:
  - flavors:
    - {name: on-demand, quota: {gpu: 32}, borrowingLimit: {gpu: 16}, lendingLimit: {gpu: 8}}
    - {name: spot, quota: {gpu: 64}}
  flavorFungibility: {whenCanBorrow: TryNextFlavor, whenCanPreempt: MayStopSearch, preference: PreemptionOverBorrowing}
---
queues:
- {name: research, quota: {gpu: 64}, admissionMode: UsageBasedAdmissionFairSharing}
localQueues:
- {name: vision, clusterQueue: research, fairWeight: 2}
- {name: speech, clusterQueue: research}
admissionFairSharing: {usageHalfLifeTime: 24h, usageSamplingInterval: 5m, resourceWeights: {gpu: 1, cpu: 0, memory: 0, pods: 0}}
---
policies:
- per-pod
- {name: gang, strategy: StrictFIFO, as: strict}
- {name: gang-topology, mode: required, level: rack}
- name: per-pod
  as: nearly-full-first
  profile: custom
  fit: RequestedToCapacityRatio
  resources: gpu=5,cpu=1
  shape: 0=0,80=10,100=5
  weights: PodTopologySpread=5
---
kueue: v0.17.0
notModelled: [ClusterQueue.spec.admissionChecks]
waitForPodsReady:
  timeout: 10m
  blockAdmission: true
  recoveryTimeout: 3m
  requeuingStrategy: {timestamp: Creation, backoffBaseSeconds: 30, backoffMaxSeconds: 600, backoffLimitCount: 5}
---
notice: {after: 2h, action: restart}
---
events:
- {at: 10m, node: host-00, do: down}
- {at: 1h, node: host-00, do: up}
- {at: 20m, node: host-01, do: cordon}
- {at: 30m, job: train, pod: 3, do: deletePod}
- {at: 40m, job: train, node: host-01, do: failPod}
- {at: 50m, job: train, pod: 0, do: delete}
- {at: 2h, job: train, do: deactivate}
workload: {jobs: [{id: train, pods: 4, gpusPerPod: 8, duration: 1h}]}
---
timing: {preset: kubernetes, termination: 30s, start: {median: 5s, p99: 20s, initMin: 0s, initMax: 1m}, wholeSeconds: false, pullBytesSec: 100M,
         clients: {jobController: {qps: 20, burst: 30}, kueue: {qps: 20, burst: 30}, scheduler: {qps: 50, burst: 100}}}
---
assumed: [the nodes are those of next year]
cluster:
  imported: true
  objects: objects.yaml
  levelLabels: {example.com/cabinet: rack}
  labelSets: {shared: {example.com/cabinet: r}}
  nodes:
  - {name: a, rack: r, gpus: 2, hasServices: true, labelSet: shared, resources: {nvidia.com/gpu.shared: 8}, gpuShares: {nvidia.com/gpu.shared: 0.25}}
flavors: [{name: f, topologyName: hall, topologyLabels: [example.com/cabinet]}]
queues: [{name: q, stopPolicy: None, resourceGroups: [{flavors: [{name: f, quota: {resources: {example.com/total: 80}}}]}]}]
resources:
  quotaOnly: [example.com/each]
  transformations: [{input: example.com/each, strategy: Replace, multiplyBy: nvidia.com/gpu.shared, outputs: {example.com/total: 1}}]
workload:
  synthetic: {mix: deep-learning, jobs: 10, load: 0.5, shares: [{queue: q, gpus: 8, resource: nvidia.com/gpu.shared}]}
---
workload:
  jobs: [{id: a, duration: 1h, gpus: 8, priority: 100, podPriority: 0}]
---
workload:
  trace:
    file: jobs.xlsx
    sheet: Sheet1
    columns: {duration_minutes: duration_seconds}
    dateOrder: day-first
    decimal: comma
    arrivals: synthetic:poisson:30/h
    gpuJobsOnly: true
    skipBadRows: true
    priorities: order
priorityClasses:
  high: {value: 1000, kind: PriorityClass, preemptionPolicy: Never, column: priority_class}
  default: {value: 10, kind: WorkloadPriorityClass, default: true, pods: {value: 5, preemptionPolicy: Never, default: true}}
---
workload:
  jobs:
    - {id: ring, duration: 1h, gpus: 20, minMember: 3, mpi: {launcherCreationPolicy: WaitForWorkersReady, launcher: {cpu: 2}}}
    - {id: etl, duration: 1h, pods: 4, gpusPerPod: 1, spark: {minExecutors: 2, driver: {memory: 4Gi}}}
    - id: steps
      duration: 1h
      podSets:
        - {name: fetch, gpusPerPod: 0, duration: 5m}
        - {name: train, pods: 4, gpusPerPod: 8, after: [{podSet: fetch, status: Complete}], minReady: 3, stagger: 1s, endsJob: true}
        - {name: board, gpusPerPod: 0, after: [train], optional: true}
---
fabric: h100-efa
reference: {fabric: h100-ndr}
workload:
  jobs:
  - {id: measured, duration: 1h, gpus: 16, model: {communication: 0.3}}
  - {id: hybrid, duration: 1h, gpus: 32, model: {name: llama-3-8b, shard: 8}}
  - {id: solver, duration: 1h, gpus: 16, model: {name: mpi-latency, messages: 400}}
  - id: experts
    steps: 100
    gpus: 64
    model: {billionParameters: 47, layers: 32, hidden: 4096, kvHidden: 1024, tokens: 4096, compute: 3s,
      microBatches: 16, pipeline: 4, interleave: 2, context: 2, expert: 8, topK: 2,
      expertShare: 0.96, windows: {expert: 0.2}}
prices: {currency: USD, gpuHour: {default: 2.5}}
---
replays: 5
scale: {cluster: 2, quotas: proportional}
correction: {policy: backfill, factors: {all: {mean: 1.9, p90: 1.2}, gpus_2_8: {mean: 2, p90: 1}}}
packing: true
---
workload:
  jobs:
  - {id: prepare, count: 4, arrayLimit: 2, duration: 1h, gpus: 1, beginAfter: 10m, user: ann, account: lab, partition: short, qos: low}
  - id: train
    duration: 1h
    gpus: 16
    onePodPerNode: true
    afterJobs: [{job: prepare, kind: afterok, delay: 1m}, prepare-0]
    afterAnyJob: true
    cancelAfter: 1d
    slurm: {reservation: course, nice: -5, switches: 1, switchesWait: 5m, segment: 2, exclusive: true, requeue: false}
  rules:
  - {when: {user: ann, account: lab, partition: short, qos: low}, set: {priority: 1}}
  - {when: {class: {partition: short, constraints: nvlink, gpuType: h100}}, set: {priority: 2}, generated: true}
---
cluster: {synthetic: {hosts: 2, gpus: 8, gpuModel: h100}}
reference: {gpuModel: a100}
speeds: {a100: 1, h100: 2}
workload:
  jobs: [{id: a, tenant: vision, duration: 1h, gpus: 8}]
  rules: [{when: {tenant: vision}, set: {speeds: {h100: 1.4}}}]
---
cluster: {nodes: [{name: a, count: 4, gpus: 8, rack: r1}, {name: b, count: 4, gpus: 8, rack: r2}]}
slurm:
  scheduler: {type: backfill, schedInterval: 30s, batchSchedDelay: 0, defaultQueueDepth: 200, defer: true, bfInterval: 1m,
    bfWindow: 7d, bfResolution: 5m, bfMaxJobTest: 1000, bfMaxJobUser: 20, bfMaxJobPart: 300, bfMaxJobStart: 50, maxSwitchWait: 1h,
    nodeChoice: fullest}
  priority: {weightAge: 1000, weightAssoc: 10, weightFairShare: 10000, weightJobSize: 500, weightPartition: 100, weightQOS: 5000,
    weightTRES: {gpu: 2000}, billingWeights: {gpu: 10}, favorSmall: true, maxTRES: true, maxAge: 14d, decayHalfLife: 3d, calcPeriod: 1m, calcOffset: 20s}
  preemption: {type: qos, mode: requeue, exemptTime: 5m, requeueDelay: 12s, jobRequeue: true, youngestFirst: true}
  topology: {plugin: tree, within: rack, blockSizes: [4]}
  partitions:
  - {name: main, default: true, priorityTier: 1, priorityJobFactor: 2, qos: normal, defaultTime: 1h, maxTime: 2d,
    minNodes: 1, maxNodes: 4, denyAccounts: [guests], denyQOS: [high], billingWeights: {cpu: 1, memory: 0.25, node: 0, gpu: 16}}
  - {name: lab, nodes: b, down: false, allowAccounts: [research], allowQOS: [high], preemptMode: off, graceTime: 1m, unbilled: true}
  qos:
  - {name: normal, preemptMode: cancel, preemptExemptTime: 10m, maxTRESPerUser: {gpu: 32}, maxJobsPerUser: 8, maxWall: 1d}
  - {name: high, priority: 100, preempt: [normal], flags: [OverPartQOS], usageFactor: 2, grpJobs: 4,
    maxTRESPerAccount: {node: 2}, maxJobsPerAccount: 2, maxTRES: {cpu: 256}, maxTRESPerNode: {memory: 1Ti},
    grpTRESRunMins: {gpu: 5000}, maxTRESRunMinsPerUser: {gpuTypes: {gpu: 2000}}, maxTRESRunMinsPerAccount: {cpu: 90000}}
  accounts:
  - {name: research, shares: 3, grpTRES: {gpu: 48}, defaultQOS: normal}
  - {name: vision, parent: research, users: [user1, {name: user2, partition: lab, parentShares: true, usage: 86400, maxJobs: 2}]}
  reservations: [{name: maintenance, nodes: a, start: 2d, end: 2d4h}]
  drains: [{nodes: a-0, start: 1h, end: 3h}]
  nodeWeights: [{nodes: b, weight: 10}]
---
failures:
  meanUptime: 240d
  meanRepair: 2d
  uptimeDistribution: {name: weibull, shape: 0.7}
  repairDistribution: lognormal
  crews: 3
  levels: {rack: {meanUptime: 1000d, meanRepair: 4h}}
spares: {count: 1, per: rack}
workload: {jobs: [{id: a, gpus: 64, duration: 9d, checkpoint: {interval: optimal, cost: 1m}, backoffLimit: 6, podFailurePolicy: [{when: DisruptionTarget, action: Ignore}]}]}
---
failures: {trace: outages.csv, traceNodes: 16, period: 30d, start: 2025/03/01, resample: 7d}
spares: 2
---
failures: {trace: outages.csv, traceNodes: 16, repeat: true}
---
flavors: [{name: h100}]
queues: [{name: q, resourceGroups: [{flavors: [{name: h100, quota: {gpu: 96}}]}]}]
startDate: 2027-01-01T00:00
events:
- {at: 30d, do: add, domain: rack-3}
- {at: 30d, do: setQuota, queue: q, flavor: h100, quota: {gpu: 128}}
- {at: 7d, do: maintenance, selector: {zone: zone-0}, for: 8h, drain: 12h, every: 4w, times: 6}
- {at: 1d, do: reserve, nodes: host-03, tenant: vision, for: 2d}
- {at: 2027-04-01T08:00, do: retire, nodes: host-0*, drain: 1d}
---
slurm: {mapToQueues: true, partitions: [{name: all}]}
---
slurm:
  seen: {clusterName: falcon, accountingStorageType: accounting_storage/slurmdbd, priorityType: priority/basic,
    schedulerType: sched/backfill, schedulerParameters: bf_continue, topologyPlugin: topology/none}
seen:
  clusterUID: 0b5e6c1e
  kueueAPI: v1beta2
  stopped: [vision]
  podGroups: true
  kindsWithoutPodGroups: [PyTorchJob]
  shortLastWaves: [ml/waves]
  jobKinds: [{kind: PyTorchJob, integration: kubeflow.org/pytorchjob, namespaces: [ml], percent: 80}]
  beforeKueue:
    hasKueue: true
    otherScheduler: binpack
    autoscaler: Karpenter
    withClaims: ml
    oldKubernetes: v1.34
    labelledUnfinished: Job ml/early
    labelledFinished: Job ml/old
    slowestStartup: 40m
    priorities: [{namespace: ml, priority: 100, waits: true}]
    tooLarge: ml/many
    lowestOutside: {name: pod serving/vllm, priority: -1}
    limits: [{namespace: ml, name: gpus, key: requests.nvidia.com/gpu, resource: nvidia.com/gpu, hard: 32k, left: 30k}]
  clusterQueues:
  - name: vision
    admissionChecks: true
    neverFit: [ml/huge]
    withoutRequests: ml/launcher
    resourceGroups: [{flavors: [{name: gpu, gpuPosition: 0, limits: [{resource: cpu, position: 1, borrowingLimit: 500m}],
      otherQuotas: [{resource: cpu, position: 1, nominalQuota: 64500m}]}]}]
  topologies: [{name: racks, levels: [example.com/rack]}]
  withoutTopology: true
  podRules: [{job: ml/ring, field: hostPort}]
  configuration:
    version: v1beta1
    configMap: kueue-config
    deployment: kueue
    disabledIn: flag
    waitForPodsReady: {enable: true, ifEnabled: {timeout: 10m}}
  schedulerName: default-scheduler
  scoringStrategy: unset
  volcanoActions: allocate
  volcanoRelease: 1.13
  volcanoTotal: {gpu: 63, cpu: 1024, memory: 8000Gi}
  gpuResourceQuota: true
  managed: [{kind: Queue, name: research, owner: Flux}]
  configMaps: [{namespace: kueue-system, release: kueue, holds: volcano-scheduler.conf, name: volcano, key: volcano-scheduler.conf, text: shortened}]
record:
  waits: {mean: 31m}
  changes: [borrowing]
  match: {policy: gang, nodes: 4, error: 1.2, recorded: {mean: 31m}, simulated: {mean: 37m}, baseline: {mean: 35m},
    today: {mean: 37m}, meanToday: {mean: 36m}, floor: {mean: 3m}, lowFloor: {mean: 2m}}
---
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8, gpuModel: h100}}
prices: {nodeHour: {h100: 20}}
rented:
- {name: spot, max: 4, gpus: 8, labels: {capacity: spot}, rackHosts: 2, nvlinkHosts: 2, nodeHour: 18, boot: 3m, idle: 15s, notice: 30s, stock: [{at: 6h, nodes: 0}]}
- {name: on-demand, max: 8, gpus: 8, gpuModel: h100, nodeHour: 48, after: 30m, atomic: true}
workload: {jobs: [{id: a, duration: 1h, gpus: 32}]}
offers: [{name: rack, gpus: 8, gpuModel: h100, nodes: 2, nodeHour: 19, buy: 1}]
---
timing: logged
ties: random
topologyMode: required
steps: true
today: gang
assumedPolicy: gang-topology
infer: false
notice: {after: 1h, action: suspend, rejectUnfit: true}
---
resourceQuotas: true
modelFlavors: true
queues: [{name: others, quota: {gpu: 128}, unlimited: true}, {name: ml, quota: {gpu: 32}}]
workload: {jobs: [{id: tune, queue: ml, gpus: 8, duration: 4h}]}
---
fabric: h100-ndr
facts: [{code: guessed, field: fabric.profile, value: h100-ndr}, {code: guessed-input, value: the cluster is flat, remedy: name its levels}]
workload:
  jobs: [{id: a, duration: 1h, gpus: 8}]
  facts: [{code: remark, value: the durations are guessed}]
---
modelQuotas: true
cluster: {nodes: [{name: h, gpus: 8, gpuModel: h100}, {name: a, gpus: 8, gpuModel: a100}]}
queues: [{name: ml, unlimited: true}, {name: ml/h100, partOf: ml, gpuModel: h100, quota: {gpu: 8}, cohort: all}]
cohorts: [{name: all, byModel: true}]
workload: {jobs: [{id: tune, queue: ml, gpus: 8, gpuModels: [h100], duration: 4h}]}
---
workload:
  jobs: [{id: tune, gpus: 8, duration: 4h, submitEvery: 1d, arrivals: random}]
  synthetic: {mix: llm, jobs: 20, demandGPUs: 50, largestJobGPUs: 32, checkpointCost: 1m}
---
queues: [{name: a, quota: {gpu: 64}}, {name: b, quota: {gpu: 64}}]
workload: {jobs: [{id: j, queue: a, gpus: 8, duration: 9d}]}
outage: rack-0@1d+3d
maxTime: 24h
restartTime: 5m
mtbf: 50d
mttr: 4h
checkpoint: 1h
borrowing: true
---
# A limit for each user, with two exceptions.
cluster: {nodes: [{name: a, count: 4, gpus: 8}]}
userLimits: {gpu: 8, atLeast: {ann: 16}, atMost: {bo: 4}}
scale: {raiseUserLimit: 12}
workload: {jobs: [{id: j, user: ann, gpus: 8, duration: 1h}]}
---
# Racks of NVL72 in a list of nodes that name no GPU.
cluster:
  nodes: [{name: a, count: 18, gpus: 4, rack: a}, {name: b, count: 17, gpus: 4, rack: b}]
  nvlinkHosts: 18
fabric: gb200-nvl72
workload:
  jobs: [{id: wide, gpus: 96, duration: 1h, model: llama-3-8b}]
  computeOn: gb200
---
queues: [{name: default, quota: {gpu: 16}, earlier: [{until: 14d, gpu: 32}]}]
workload: {jobs: [{id: a, pods: 1, gpusPerPod: 8, duration: 1h}]}
---
workload: {jobs: [{id: a, duration: 1h, gpus: 8, queue: llm}]}
queues: [{name: llm, quota: {gpu: 16}, earlier: [{until: 10d, gpu: 8}]}]
events: [{at: 12d, do: add, domain: rack-3}]
asToday: {queues: [llm], events: [0]}
