apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [host]
  nodes:
    - {name: n0, gpus: 8, cpu: 128, memory: 1Ti}
    - {name: n1, gpus: 8, cpu: 128, memory: 1Ti}
  imported: true
workload:
  synthetic:
    mix: deep-learning
    jobs: 1000
    load: 0.8
    shares:
      - {queue: vision, gpus: 8, gpusPerPod: 8, cpuPerGPU: 12, memoryPerGPU: 96Gi}
      - {queue: speech, gpus: 8, gpusPerPod: 8, cpuPerGPU: 12, memoryPerGPU: 96Gi}
  logged:
    policy:
      name: volcano
      actions: enqueue, allocate, backfill
      queues: vision(capability.gpu=8 weight=1), speech(capability.gpu=8 weight=1)
      tiers: priority, gang, conformance; drf, predicates, proportion, nodeorder
      ties: random
queues:
  - {name: vision, quota: {gpu: 8}, cohort: root, borrowingLimit: {gpu: 0}}
  - {name: speech, quota: {gpu: 8}, cohort: root, borrowingLimit: {gpu: 0}}
cohorts:
  - {name: root, quota: {gpu: 0}}
policies:
  - name: volcano
    actions: [enqueue, allocate, backfill]
    queues:
      - {name: vision, capability: {gpu: 8}, weight: 1}
      - {name: speech, capability: {gpu: 8}, weight: 1}
    tiers:
      - plugins:
          - {name: priority}
          - {name: gang}
          - {name: conformance}
      - plugins:
          - {name: drf}
          - {name: predicates}
          - {name: proportion}
          - {name: nodeorder}
  - {name: per-pod}
  - {name: gang, podPreemption: "on"}
ties: random
notice:
  after: 1h
  action: suspend
timing:
  preset: logged
  termination: 1s
assumed: ['the queues are those of volcano: other policies see one cohort with their GPU shares and limits', 'guessed: no known topology labels were found, so the cluster is flat: name yours with --levels']
seen:
  volcanoActions: enqueue, allocate, backfill
  managed:
    - {kind: ConfigMap, name: volcano-scheduler-configmap, owner: Helm}
  configMaps:
    - {holds: volcano-scheduler.conf, name: volcano-scheduler-configmap, key: volcano-scheduler.conf, text: '"actions: \"enqueue, allocate, backfill\"\ntiers:\n- plugins: [{name: priority}, {name: gang}, {name: conformance}]\n- plugins: [{name: drf}, {name: predicates}, {name: proportion}, {name: nodeorder}]\n"', namespace: volcano-system, release: volcano}
# written by gangplan, sha256:3758700b1d2dfc1d33126cffc74d6354ca12c5fb017d3a604c99f3b0e572160a (cluster import)
