# Cases that were derived by hand, but that the suite `scenarios` does not run. README.md lists them.
# They are notes in free form, which no program reads. Times are in seconds.

- id: QF-06
  title: 'Kill at the window or drain early: where the break-even lies'
  kind: maintenance
  source: [flux-framework/flux-sched#284 (comment on killing checkpointed jobs at reservation start), kubereboot/kured#506]
  policy: [maintenance/kill, maintenance/drain]
  cluster: {nodes: [{name: n1, gpus: 8}], maintenance: [{from: 3600, to: 5400, nodes: [n1]}]}
  queues: {default: {quota_gpus: 8}}
  jobs: [{id: R, submit: 100, pods: 8, gpus_per_pod: 1, duration: 7000, checkpoint_interval: 900, checkpoint_cost: 0}]
  config: {}
  expect:
    kill: {lost_gpu_s: 6400, unallocated_idle_gpu_s_before_window: 800, end: 9700}
    drain (do not start R before the window): {lost_gpu_s: 0, unallocated_idle_gpu_s_before_window: 28800, end: 12400}
  reasoning: >-
    Started at 100, killed at 3600 with 3500 s of progress, last checkpoint at 2700: 800 s*8=6400 GPU-s redone, finish at
    5400+4300=9700. Refusing to start it wastes 28800 GPU-s and ends at 12400. Killing wins whenever the checkpoint interval is
    shorter than the drain lead time.
  confidence: high
  model_derived: true
  features: [maintenance, checkpoint]

- id: QF-11
  title: Time slicing among equal-priority full-cluster jobs
  kind: fairness / thrash
  source: [kubernetes-sigs/kueue#8522, kubernetes-sigs/kueue#9874, kai-scheduler/KAI-Scheduler#136]
  policy: [FIFO, time-slice(minAdmit=1800)]
  cluster: {nodes: [{name: n1, gpus: 8}]}
  queues: {default: {quota_gpus: 8}}
  jobs:
    - {id: A, submit: 0, pods: 1, gpus_per_pod: 8, duration: 7200}
    - {id: B, submit: 0, pods: 1, gpus_per_pod: 8, duration: 7200}
    - {id: C, submit: 0, pods: 1, gpus_per_pod: 8, duration: 7200}
  config: {variants: [perfect checkpoint, restart from zero]}
  expect:
    FIFO: {end: {A: 7200, B: 14400, C: 21600}, mean_completion: 14400, preemptions: 0, max_first_wait: 14400}
    'time-slice, perfect checkpoint':
      end: {A: 18000, B: 19800, C: 21600}
      mean_completion: 19800
      preemptions: 9
      max_first_wait: 3600
    'time-slice, restart from zero': {finished: 0, livelock: true}
  reasoning: >-
    Slices A,B,C,A,... of 1800 s; each job needs four, so A ends at its fourth slice 16200-18000, and so on; three preemptions
    each. First answer comes sooner (3600 instead of 14400) but mean completion is 37.5 % worse. If a preempted job restarts from
    zero a 1800 s slice can never finish a 7200 s job.
  confidence: high
  model_derived: true
  features: [preemption, checkpoint, livelock-detection]

- id: FR-02
  title: 'Four free GPUs, no node with four: how many moves make room'
  kind: defragmentation
  source: [volcano-sh/volcano#3948, kai-scheduler/KAI-Scheduler#1311, kai-scheduler/KAI-Scheduler#146]
  policy: [gang-placement, gang-placement+defrag]
  cluster:
    nodes:
      - {name: n1, gpus: 8, running: [4, 2, 1]}
      - {name: n2, gpus: 8, running: [4, 2]}
      - {name: n3, gpus: 8, running: [4, 2, 1]}
  queues: {default: {quota_gpus: 24}}
  jobs: [{id: P, submit: 0, pods: 1, gpus_per_pod: 4, duration: 600}]
  config: {}
  expect:
    gang-placement: {P: pending, free_gpus: 4, largest_free_block: 2}
    gang-placement+defrag: {min_moves: 2, example: 'n1''s 2-GPU job to n2, n1''s 1-GPU job to n3 -> n1 has 4 free', moved_gpus: 3}
  reasoning: >-
    Free: 1+2+1. No single move frees four on one node (checked exhaustively); two moves from n1 do. The same works from n3.
  confidence: high (exhaustive search)
  model_derived: true
  features: [defrag what-if]

- id: PQ-10
  title: Choose the victim that loses least work
  kind: preemption cost
  source: [kubernetes-sigs/kueue#477, kai-scheduler/KAI-Scheduler#126]
  policy: [preempt newest, preempt least lost work]
  cluster:
    nodes:
      - {name: n1, gpus: 4}
      - {name: n2, gpus: 4}
  queues: {q: {quota_gpus: 8, preemption: {withinClusterQueue: LowerPriority}}}
  jobs:
    - {id: P, submit: 0, pods: 1, gpus_per_pod: 4, duration: 20000, priority: 0, checkpoint_interval: 1000}
    - {id: N, submit: 100, pods: 1, gpus_per_pod: 4, duration: 20000, priority: 0, checkpoint_interval: 1000}
    - {id: H, submit: 5010, pods: 1, gpus_per_pod: 4, duration: 600, priority: 10}
  config: {}
  expect:
    preempt newest: {victim: N, lost_gpu_s: 3640}
    preempt least lost work: {victim: P, lost_gpu_s: 40}
  reasoning: >-
    At 5010 P has 5010 s of progress (last checkpoint 5000, 10 s at risk); N has 4910 s (last checkpoint 4000, 910 s at risk).
    Newest-first loses 3640 GPU-s, checkpoint-aware 40.
  confidence: high
  model_derived: true
  features: [checkpoint, preemption]

- id: FL-01
  title: 'Failure rate from the public 16,384-GPU run, scaled to other sizes'
  kind: failure model
  source:
    - https://direct.datacenterdynamics.com/en/news/meta-report-details-hundreds-of-gpu-and-hbm3-related-interruptions-to-llama-3-training-run
    - https://arxiv.org/html/2410.21680v2
    - https://changlan.org/posts/optimal-checkpointing/
    - https://arxiv.org/html/2410.18124v1
  policy: [any]
  cluster: {}
  queues: {}
  jobs: []
  config: {model: 'exponential, rate proportional to GPUs'}
  expect:
    mtti_h_16384: 3.093
    gpu_hours_per_interruption: 50677
    mtti_h: {'1024': 49.49, '512': 98.98, '256': 197.96}
    256 GPUs for 7 days: {expected: 0.8487, p_no_interruption: 0.428}
    'young_checkpoint_interval_s (C=60 s, 16384 GPUs)': 1156
    first_order_overhead: 0.1038
  reasoning: >-
    54*24=1296 h / 419 = 3.093 h. 16384*3.093 = 50,677 GPU-h per interruption. 256*168/50677=0.849 expected; exp(-0.849)=0.428.
    Young: sqrt(2*60*11135)=1156 s; overhead 60/1156+1156/22270=10.4 %. With 466 planned+unplanned interruptions the mean is 2.78
    h.
  confidence: high for arithmetic; the proportional-rate assumption is a model
  model_derived: true
  features: [faults, checkpoint]

- id: FL-02
  title: A second node fails while the first replacement is pending
  kind: node failure
  source:
    - kubernetes-sigs/kueue#14244
    - kubernetes-sigs/kueue#12344
    - kubernetes-sigs/kueue docs topology_aware_scheduling (hot swap)
  policy: [hot-swap single, hot-swap multiple]
  cluster:
    nodes: [{count: 500, gpus: 8}]
    spares: {count: 2, free_from: 1100}
    faults:
      - {t: 1000, down: [n7]}
      - {t: 1010, down: [n8]}
  queues: {default: {quota_gpus: 4016}}
  jobs: [{id: G, submit: 0, pods: 500, gpus_per_pod: 8, duration: 100000, checkpoint_interval: 600}]
  config: {detection: 0, backoffBaseSeconds: 60, restart_after_full_eviction: 300, restart_after_swap: 30}
  expect:
    hot-swap single: {evicted: 1010, readmitted: 1100, productive_again: 1400, stalled_gpu_s: 1600000}
    hot-swap multiple: {evictions: 0, swapped: 1100, productive_again: 1130, stalled_gpu_s: 520000}
  reasoning: >-
    No spare is free at 1000, so the first replacement is pending when n8 dies at 1010. Single-swap semantics evict all 500 pods
    at 1010; backoff ends 1070 but only 498 healthy nodes exist until 1100; full restart: productive at 1400. Multi-swap patches
    two nodes at 1100 and continues at 1130. Counting 4000 GPUs as stalled: 1,600,000 against 520,000 GPU-s. Lost work since the
    600 s checkpoint is the same in both.
  confidence: medium (restart delays are parameters)
  model_derived: true
  features: [faults, hot swap]

- id: FL-04
  title: 'Stock-out: half of a gang''s spot nodes arrive, again and again'
  kind: provisioning
  source: [kubernetes-sigs/kueue#2560, kubernetes-sigs/kueue KEP-1282 story 1]
  policy: [same flavour, fallback after one failure]
  cluster:
    flavors:
      - {name: spot, nodes_obtainable: 5}
      - {name: on-demand, nodes_obtainable: 10}
    gpus_per_node: 8
  queues: {default: {quota_gpus: 160}}
  jobs: [{id: J, submit: 0, pods: 10, gpus_per_pod: 8, duration: 3600}]
  config: {timeout: 600, backoffBaseSeconds: 60}
  expect:
    same flavour: {evict: [600, 1260, 1980], start: null, wasted_gpu_s_by_2220: 72000}
    fallback after one failure: {evict: [600], start: 660, end: 4260, wasted_gpu_s: 24000}
  reasoning: >-
    Each failed attempt pays for 5 nodes*8 GPUs*600 s = 24000 GPU-s. Attempts at 0, 660, 1380, 2220 (backoffs 60,120,240). Trying
    the next flavour once solves it at 660.
  confidence: high
  model_derived: true
  features: [provisioning, flavors]

- id: EL-02
  title: Scale-up refused as a whole
  kind: elastic
  source: [kubernetes-sigs/kueue#12890, kubernetes-sigs/kueue#14310]
  policy: [all-or-nothing scale-up, partial scale-up]
  cluster:
    nodes:
      - {name: n1, gpus: 1}
      - {name: n2, gpus: 1}
      - {name: n3, gpus: 1}
      - {name: n4, gpus: 1}
      - {name: n5, gpus: 1}
      - {name: n6, gpus: 1}
      - {name: n7, gpus: 1}
      - {name: n8, gpus: 1}
      - {name: n9, gpus: 1}
  queues: {default: {quota_gpus: 9}}
  jobs: [{id: e, submit: 0, pods: 5, gpus_per_pod: 1, duration: null, scale: [{t: 100, to: 12}]}]
  config: {}
  expect:
    all-or-nothing scale-up: {pods_after_100: 5, unallocated_gpus: 4}
    partial scale-up: {pods_after_100: 9, unallocated_gpus: 0}
  reasoning: '5 running, 12 wanted, 9 in total: the delta of 7 does not fit into 4.'
  confidence: high
  model_derived: true
  features: [elastic]

- id: CP-02
  title: Buy a node or defragment
  kind: capacity planning
  source:
    - kai-scheduler/KAI-Scheduler#1311
    - volcano-sh/volcano#3948
    - https://pglfmc.com/latest_news/nvidia-gtc25-practical-tips-for-preventing-gpu-fragmentation-for-volcano-scheduler-us-pioneer-global-vc-difchq-sfo-singapore-riyadh-swiss-our-mind
  policy: [as is, +1 node, defragment one node]
  cluster:
    nodes:
      - {name: n1, gpus: 8}
      - {name: n2, gpus: 8}
      - {name: n3, gpus: 8}
      - {name: n4, gpus: 8}
      - {name: n5, gpus: 8}
      - {name: n6, gpus: 8}
      - {name: n7, gpus: 8}
      - {name: n8, gpus: 8}
  queues: {default: {quota_gpus: 72}}
  jobs:
    - {template: '56 one-GPU jobs, seven on each node, running 10 h'}
    - {id: B, submit: 0, pods: 1, gpus_per_pod: 8, duration: 3600}
  config: {}
  expect:
    as is: {B_start: 36000, free_gpus: 8, largest_free_block: 1}
    +1 node: {B_start: 0, capacity_bought_pct: 12.5}
    defragment one node: {B_start: 0, moves: 7, capacity_bought_pct: 0}
  reasoning: >-
    Eight GPUs are free, one per node. Emptying one node moves its seven jobs into the seven holes elsewhere: seven moves replace
    a 12.5 % purchase.
  confidence: high
  model_derived: true
  features: [what-if, defrag]
