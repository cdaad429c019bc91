# One object of each family. The word hunter2 marks text that a dump must not keep.
apiVersion: v1
kind: List
items:
- apiVersion: kubeflow.org/v1
  kind: PyTorchJob
  metadata: {name: torch}
  spec:
    elasticPolicy: {minReplicas: 2, rdzvHost: hunter2}
    pytorchReplicaSpecs:
      Worker:
        replicas: 3
        template: &gpu {spec: {containers: [{name: node, args: [hunter2], resources: {limits: {nvidia.com/gpu: 2}}}]}}
      Master: {template: *gpu}
  status: {startTime: "2026-01-01T00:00:00Z", completionTime: "2026-01-01T03:00:00Z"}
- apiVersion: kubeflow.org/v2beta1
  kind: MPIJob
  metadata: {name: mpi}
  spec:
    launcherCreationPolicy: WaitForWorkersReady
    runPolicy: {schedulingPolicy: {minAvailable: 2}}
    mpiReplicaSpecs:
      Launcher: {template: &cpu {spec: {containers: [{name: node}]}}}
      Worker: {replicas: 2, template: *gpu}
- apiVersion: jobset.x-k8s.io/v1alpha2
  kind: JobSet
  metadata: {name: set}
  spec:
    replicatedJobs:
    - {name: fetch, template: {spec: {template: *cpu}}}
    - {name: unused, replicas: 0, template: {spec: {template: *gpu}}}
    - name: train
      replicas: 2
      dependsOn: [{name: fetch, status: Complete}, {name: unused, status: Ready}]
      template: {spec: {parallelism: 3, completions: 2, template: *gpu}}
    - name: score
      dependsOn: [{name: train, status: Complete}]
      template: {spec: {template: {<<: *gpu, metadata: {annotations: {gangplan.io/duration: 30m}}}}}
- apiVersion: v1
  kind: Pod
  metadata:
    name: set-train-0-0
    labels: {jobset.sigs.k8s.io/jobset-name: set}
    ownerReferences: [{apiVersion: batch/v1, kind: Job, name: set-train-0}]
  <<: *gpu
- apiVersion: trainer.kubeflow.org/v1alpha1
  kind: TrainJob
  metadata: {name: tune}
  spec:
    runtimeRef: {name: deep}
    initializer: {dataset: {storageUri: hunter2}}
    trainer: {numNodes: 3, command: [hunter2], resourcesPerNode: {limits: {nvidia.com/gpu: 4}}}
- apiVersion: trainer.kubeflow.org/v1alpha1
  kind: ClusterTrainingRuntime
  metadata: {name: deep}
  spec:
    mlPolicy: {numNodes: 1, mpi: {runLauncherAsNode: true}}
    template:
      spec:
        startupPolicy: {startupPolicyOrder: InOrder}
        successPolicy: {operator: All, targetReplicatedJobs: [launcher]}
        replicatedJobs:
        - {name: node, template: {spec: {template: *cpu}}}
        - name: launcher
          template: {metadata: {labels: {trainer.kubeflow.org/trainjob-ancestor-step: trainer}}, spec: {template: *gpu}}
- apiVersion: ray.io/v1
  kind: RayJob
  metadata: {name: ray}
  spec:
    shutdownAfterJobFinishes: true
    entrypoint: hunter2
    rayClusterSpec: &ray
      headGroupSpec: {template: *cpu, rayStartParams: {redis-password: hunter2}}
      workerGroupSpecs:
      - {groupName: big, replicas: 1, minReplicas: 2, numOfHosts: 2, template: *gpu}
      - {groupName: paused, replicas: 1, suspend: true, template: *gpu}
- apiVersion: ray.io/v1
  kind: RayCluster
  metadata: {name: ray-x7k2p, ownerReferences: [{apiVersion: ray.io/v1, kind: RayJob, name: ray}]}
  spec: *ray
- apiVersion: ray.io/v1
  kind: RayService
  metadata: {name: serve, annotations: {gangplan.io/duration: 2h}}
  spec: {serveConfigV2: hunter2, rayClusterConfig: *ray}
- apiVersion: sparkoperator.k8s.io/v1beta2
  kind: SparkApplication
  metadata: {name: etl}
  spec:
    type: Python
    sparkConf: {spark.executor.pyspark.memory: 1g, spark.hadoop.fs.s3a.secret.key: hunter2}
    dynamicAllocation: {enabled: true, minExecutors: 2, initialExecutors: 3, maxExecutors: 3}
    driver: {memory: 512m, envVars: {name: hunter2}, javaOptions: hunter2}
    executor: {cores: 2, memory: 10g, gpu: {name: nvidia.com/gpu, quantity: 1}}
- apiVersion: leaderworkerset.x-k8s.io/v1
  kind: LeaderWorkerSet
  metadata: {name: lws, annotations: {gangplan.io/duration: 1h}}
  spec: {replicas: 2, startupPolicy: LeaderReady, leaderWorkerTemplate: {size: 3, leaderTemplate: *cpu, workerTemplate: *gpu}}
- apiVersion: batch.volcano.sh/v1alpha1
  kind: Job
  metadata: {name: vc}
  spec:
    queue: research
    minAvailable: 3
    tasks: [{name: worker, replicas: 4, minAvailable: 2, template: *gpu}, {name: ps, replicas: 1, template: *cpu}]
  status:
    conditions:
    - {status: Running, lastTransitionTime: "2026-01-01T00:00:00Z"}
    - {status: Completed, lastTransitionTime: "2026-01-01T02:00:00Z"}
- apiVersion: workload.codeflare.dev/v1beta2
  kind: AppWrapper
  metadata: {name: wrap}
  spec:
    components:
    - template: {apiVersion: v1, kind: Secret, stringData: {name: hunter2}}
    - template: {apiVersion: apps/v1, kind: Deployment, spec: {replicas: 2, template: *cpu}}
    - template: {apiVersion: example.com/v1, kind: Solver, spec: {roles: [{pod: *gpu}]}}
      podSets: [{replicas: 3, path: "template.spec.roles[0].pod"}]
