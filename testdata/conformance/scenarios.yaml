# The cases of `gangplan verify --suite scenarios`. README.md explains their form. Expected times are in seconds.
apiVersion: gangplan/v1
kind: Cases
cases:
  - id: PG-01
    title: Two equal gangs interleave on the default scheduler and lock each other out
    source: [kubeflow/trainer#165, cncf/toc#2164 (AI scheduling challenges whitepaper), kubernetes-retired/kube-batch#158]
    reasoning: >-
      8 GPUs, 16 one-GPU pods, strictly alternating binding gives 4+4. Each gang needs 8, nothing is ever released, so all 8 GPUs
      are held and idle for the whole horizon: 8*3600=28800. No event is left in the queue, so a discrete-event engine must stop
      and report a deadlock instead of spinning.
    confidence: high
    notes:
      - 'On a real control plane the split varies (4/4, 3/5, 5/3, 6/2); only ''deadlock, 8 bound'' is certain.'
    scenario:
      cluster:
        nodes:
          - {name: n1, gpus: 4}
          - {name: n2, gpus: 4}
      workload:
        jobs:
          - {id: A, duration: 600s, pods: 8, gpusPerPod: 1}
          - {id: B, duration: 600s, pods: 8, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 8}}]
      policies: [{name: per-pod}]
      podCreation: interleaved
      until: 3600s
    runs:
      - expect:
          gpuSeconds: {heldIdle: 28800, unallocated: 0, useful: 0}
          counts: {finished: 0}
          findings: [{kind: deadlock, at: 0}]
          state: {at: 0s, podsOfJob: {A: 4, B: 4}}

  - id: PG-02
    title: Same two gangs with all-or-nothing placement
    source: [kubeflow/trainer#165]
    reasoning: Only one 8-GPU gang fits at a time; FIFO order A then B; no gap because both use the full 8 GPUs.
    confidence: high
    notes:
      - On a real control plane a BestEffortFIFO gang turn-around takes about 2.1 s.
    scenario:
      cluster:
        nodes:
          - {name: n1, gpus: 4}
          - {name: n2, gpus: 4}
      workload:
        jobs:
          - {id: A, duration: 600s, pods: 8, gpusPerPod: 1}
          - {id: B, duration: 600s, pods: 8, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 8}}]
      policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]
    runs:
      - expect:
          jobs: {A: {start: 0, end: 600}, B: {start: 600, end: 1200}}
          makespan: 1200
          gpuSeconds: {heldIdle: 0, unallocated: 0, useful: 9600}

  - id: PG-03
    title: 'Seven of eight pods running: the same queue under three policies'
    source: [kubernetes-sigs/kueue#2796, 'cncf/toc#2164 (8 needed, 6 or 7 running)', PaddlePaddle/PaddleCloud#258]
    reasoning: >-
      pod-default: G grabs the 7 free GPUs at t=1 and holds them until X ends at 1000 (7*999=6993 held-idle), so the small jobs
      wait for G. StrictFIFO: 7 GPUs empty for 1000 s (7000) plus 1 GPU empty for 500 s at the tail (500). BestEffort: 7*2 before
      the small jobs + 7*(1000-502) after them = 14+3486 = 3500. G starts at 1000 in every case: gang admission does not make G
      earlier, it only stops the waste.
    confidence: high
    notes:
      - On a real control plane it is as in PG-02.
    scenario:
      cluster: {nodes: [{name: n1, gpus: 8}]}
      workload:
        jobs:
          - {id: X, duration: 1000s, pods: 1, gpusPerPod: 1}
          - {id: G, submit: 1s, duration: 600s, pods: 8, gpusPerPod: 1}
          - {id: s, count: 7, submit: 2s, duration: 500s, pods: 1, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 8}}]
    runs:
      - name: pod-default
        set: {policies: [{name: per-pod}]}
        expect:
          jobs: {X: {start: 0}, G: {start: 1000}, s: {start: 1600}}
          makespan: 2100
          gpuSeconds: {heldIdle: 6993}
      - name: gang-placement/StrictFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]}
        expect:
          jobs: {X: {start: 0}, G: {start: 1000}, s: {start: 1600}}
          makespan: 2100
          gpuSeconds: {heldIdle: 0, unallocated: 7500}
      - name: gang-placement/BestEffortFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: BestEffortFIFO}]}
        expect:
          jobs: {X: {start: 0}, G: {start: 1000}, s: {start: 2}}
          makespan: 1600
          gpuSeconds: {heldIdle: 0, unallocated: 3500}

  - id: PG-05
    title: Gang size counts a pod that is only created after the gang is ready
    source: [kubeflow/mpi-operator#608, kubeflow/pytorch-operator#186, kubedl-io/kubedl#180, volcano-sh/volcano#1959]
    reasoning: >-
      With 5 required and the fifth pod gated on the readiness of the other four, the gang can never reach quorum although 32 GPUs
      are free. Lowering the quorum to the worker count starts it at t=0 (the launcher needs no GPU). Detectable statically before
      the run.
    confidence: high
    scenario:
      cluster: {nodes: [{name: n, count: 4, gpus: 8}]}
      workload:
        jobs:
          - id: M
            duration: 600s
            podSets:
              - {name: worker, pods: 4, gpusPerPod: 8}
              - {name: launcher, pods: 1, gpusPerPod: 0, after: [{podSet: worker}]}
            minMember: 5
      queues: [{name: default, quota: {gpu: 32}}]
      policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]
    runs:
      - name: min_member=5
        expect:
          jobs: {M: {start: never}}
          gpuSeconds: {heldIdle: 0}
          counts: {findings: 1}
          findings: [{kind: never_fits, detail: 'dependency cycle: gang needs 5 pods but only 4 can exist before it is ready'}]
      - name: min_member=4
        set: {'workload.jobs[M].minMember': 4}
        expect:
          jobs: {M: {start: 0, end: 600}}

  - id: PG-07
    title: 'Four leader+3-worker groups on 12 GPUs: zero usable groups versus three'
    source: [kubernetes-sigs/lws#810, kubernetes-sigs/lws#167]
    reasoning: >-
      16 pods, 12 GPUs, round-robin binding leaves every group one pod short. Group-level all-or-nothing fills exactly three
      groups of four.
    confidence: high
    notes:
      - 'The groups are services, which never end; 30d stands for that.'
    scenario:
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
          - {name: n10, gpus: 1}
          - {name: n11, gpus: 1}
          - {name: n12, gpus: 1}
      workload: {jobs: [{id: g, count: 4, duration: 30d, pods: 4, gpusPerPod: 1}]}
      queues: [{name: default, quota: {gpu: 12}}]
      podCreation: interleaved
      until: 3600s
    runs:
      - name: pod-default
        set: {policies: [{name: per-pod}]}
        expect:
          gpuSeconds: {heldIdle: 43200}
          counts: {started: 0}
          state: {at: 3600s, podsOfJob: {g-0: 3, g-1: 3, g-2: 3, g-3: 3}}
      - name: gang-placement per group
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit}]}
        expect:
          gpuSeconds: {heldIdle: 0, unallocated: 0}
          counts: {started: 3, notStarted: 1}

  - id: PG-08
    title: 'Drivers fill the cluster, executors never fit'
    source: [kubeflow/spark-operator#594, kubeflow/spark-operator#1757, kubeflow/spark-operator#1220, apache/kyuubi#6710]
    reasoning: >-
      All 100 drivers are offered first and 12 bind; each then asks for executors that cannot fit: a full deadlock. Admitting
      driver+executors (3 slots) as a unit runs 12/3=4 apps at a time: 100/4=25 waves*300=7500 s with no idle slot.
    confidence: high
    notes:
      - A slot is simulated as a GPU. An application needs its driver and both executors to make progress.
    scenario:
      cluster: {nodes: [{name: n, count: 4, gpus: 3}]}
      workload:
        jobs:
          - id: app
            count: 100
            duration: 300s
            podSets:
              - {name: driver, pods: 1, gpusPerPod: 1}
              - {name: executor, pods: 2, gpusPerPod: 1, after: [{podSet: driver}]}
      queues: [{name: default, quota: {gpu: 12}}]
      until: 7500s
    runs:
      - name: pod-default
        set: {policies: [{name: per-pod}]}
        expect:
          gpuSeconds: {heldIdle: 90000}
          counts: {finished: 0}
          findings: [{kind: deadlock, at: 0}]
          state: {at: 7500s, podsOfSet: {driver: 12, executor: 0}}
      - name: gang-placement/StrictFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]}
        expect:
          makespan: 7500
          gpuSeconds: {heldIdle: 0}
          counts: {finished: 100, concurrent: 4, waves: 25}

  - id: WR-01
    title: 'Fragmented quota: a 2-GPU pod on two nodes with one free GPU each bounces eight times'
    source: [kubernetes-sigs/kueue KEP-1282 story 2, kubernetes-sigs/kueue#4329]
    reasoning: >-
      Quota says 2 GPUs are free, no node has 2. Each admission burns 300 s; backoff is 60*2^(n-1) capped at 3600:
      60,120,240,480,960,1920,3600,3600. Space appears at 10000 but the eighth backoff ends at 13380, so the backoff itself costs
      3380 s. Placement-aware admission starts at 10000 sharp.
    confidence: high (formula and count semantics read from the controller source; jitter set to 0)
    notes:
      - >-
        On a real control plane evictions fall on floor(admission second) + timeout and re-admission about 0.1 s after requeueAt.
    scenario:
      cluster:
        nodes:
          - {name: n1, gpus: 4}
          - {name: n2, gpus: 4}
      workload:
        jobs:
          - {id: L1, duration: 10000s, pods: 3, gpusPerPod: 1, node: n1}
          - {id: L2, duration: 10000s, pods: 3, gpusPerPod: 1, node: n2}
          - {id: D, duration: 600s, pods: 1, gpusPerPod: 2}
      queues: [{name: default, quota: {gpu: 8}}]
      waitForPodsReady:
        timeout: 300s
        blockAdmission: false
        requeuingStrategy: {timestamp: Eviction, backoffBaseSeconds: 60, backoffMaxSeconds: 3600}
    runs:
      - name: gang-quota+waitForPodsReady
        set: {policies: [{name: gang}]}
        expect:
          # D waits 3380 s more after L1 and L2 have made space.
          jobs:
            L1: {end: 10000}
            L2: {end: 10000}
            D:
              admitted: [0, 360, 780, 1320, 2100, 3360, 5580, 9480, 13380]
              evicted: [300, 660, 1080, 1620, 2400, 3660, 5880, 9780]
              start: 13380
          gpuSeconds: {reservedUnused: 4800}
          counts: {requeues: 8}
      - name: gang-placement/BestEffortFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: BestEffortFIFO}]}
        expect:
          jobs: {D: {start: 10000}}
          counts: {requeues: 0}

  - id: WR-02
    title: Same job with backoffLimitCount 5 is deactivated and never runs
    source: [kubernetes-sigs/kueue docs setup_wait_for_pods_ready, kubernetes-sigs/kueue#15278]
    reasoning: >-
      The counter is incremented at each timeout and compared with '>': timeouts 1-5 requeue, the 6th timeout (admitted 3360,
      +300) exceeds the limit and deactivates the workload at 3660, long before space appears at 10000.
    confidence: high
    notes:
      - On a real control plane it is as in WR-01.
    scenario:
      cluster:
        nodes:
          - {name: n1, gpus: 4}
          - {name: n2, gpus: 4}
      workload:
        jobs:
          - {id: L1, duration: 10000s, pods: 3, gpusPerPod: 1, node: n1}
          - {id: L2, duration: 10000s, pods: 3, gpusPerPod: 1, node: n2}
          - {id: D, duration: 600s, pods: 1, gpusPerPod: 2}
      queues: [{name: default, quota: {gpu: 8}}]
      policies: [{name: gang}]
      waitForPodsReady:
        timeout: 300s
        blockAdmission: false
        requeuingStrategy: {backoffBaseSeconds: 60, backoffMaxSeconds: 3600, backoffLimitCount: 5}
    runs:
      - expect:
          jobs: {D: {evicted: [300, 660, 1080, 1620, 2400], deactivated: 3660, start: never}}
          counts: {requeues: 5}

  - id: WR-03
    title: Smallest deactivation case
    source: [kubernetes-sigs/kueue#2291]
    reasoning: >-
      First timeout at 60 (count 1, not above the limit) waits 60 s; second timeout at 120+60=180 makes the count 2>1: deactivate.
    confidence: high
    notes:
      - On a real control plane it is as in WR-01.
    scenario:
      cluster: {nodes: [{name: n1, gpus: 1}]}
      workload: {jobs: [{id: bad, duration: 600s, pods: 1, gpusPerPod: 1, neverReady: true}]}
      queues: [{name: default, quota: {gpu: 1}}]
      policies: [{name: gang}]
      waitForPodsReady: {timeout: 60s, blockAdmission: false, requeuingStrategy: {backoffBaseSeconds: 60, backoffLimitCount: 1}}
    runs:
      - expect:
          jobs: {bad: {admitted: [0, 120], evicted: [60], deactivated: 180}}
          counts: {requeues: 1}

  - id: WR-04
    title: 'Two gangs admitted on over-stated quota: lockstep livelock depends on pod binding order'
    source: [kubernetes-sigs/kueue docs setup_wait_for_pods_ready (example), kubernetes-sigs/kueue#349 KEP]
    reasoning: >-
      20 GPUs, quota 40, each gang needs 15. Alternating pods give 10+10, both miss the deadline and, with no jitter, come back at
      the same instants for ever: admitted [0,300),[360,660),[780,1080),[1320,1620),[2100,2400) and again from 3360, so
      20*(1500+240)=34800 held-idle GPU-s by 3600. If A's pods bind first A is ready at once, B waits 10 s with 5 pods bound (50
      GPU-s), as in the documentation output. blockAdmission admits B only after A is ready, which is the same instant here.
    confidence: high for the two ordered cases; medium for the interleaved case (assumes strict alternation)
    notes:
      - 'On a real control plane lock step happens, and pod races may end it.'
    scenario:
      cluster: {nodes: [{name: n, count: 5, gpus: 4}]}
      workload:
        jobs:
          - {id: A, duration: 10s, pods: 15, gpusPerPod: 1}
          - {id: B, duration: 10s, pods: 15, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 40}}]
      policies: [{name: gang}]
      waitForPodsReady:
        timeout: 300s
        blockAdmission: false
        requeuingStrategy: {backoffBaseSeconds: 60, backoffMaxSeconds: 3600}
      podCreation: interleaved
      until: 3600s
    runs:
      - name: interleaved
        expect:
          jobs: {A: {evicted: [300, 660, 1080, 1620, 2400]}, B: {evicted: [300, 660, 1080, 1620, 2400]}}
          gpuSeconds: {heldIdle: 34800}
          counts: {evictions: 10, finished: 0}
          findings: [{kind: livelock}]
          state: {at: 299s, podsOfJob: {A: 10, B: 10}}
      - name: job-by-job
        set: {podCreation: null}
        expect:
          jobs: {A: {start: 0, end: 10}, B: {start: 10, end: 20}}
          gpuSeconds: {heldIdle: 50}
          counts: {evictions: 0}
      - name: blockAdmission
        set: {waitForPodsReady.blockAdmission: true, podCreation: null}
        expect:
          jobs: {A: {start: 0, end: 10}, B: {start: 10, end: 20}}
          gpuSeconds: {heldIdle: 50}
          counts: {evictions: 0}

  - id: WR-08
    title: 'A job that never becomes ready, requeued to the front, starves the queue when backoff is zero'
    source: [kubernetes-sigs/kueue KEP-1282 (drawbacks), kubernetes-sigs/kueue#599, kai-scheduler/KAI-Scheduler#2074]
    reasoning: >-
      With creation-time ordering and no backoff the broken job is first again at the very instant it is evicted: 3600/300=12
      evictions and K never runs. Any positive backoff, or ordering by eviction time, lets K in at 300.
    confidence: high
    notes:
      - 'On a real control plane quota returns about 150 ms after the eviction, so K can race in.'
    scenario:
      cluster: {nodes: [{name: n1, gpus: 8}]}
      workload:
        jobs:
          - {id: bad, duration: 100s, pods: 1, gpusPerPod: 8, neverReady: true}
          - {id: K, submit: 1s, duration: 200s, pods: 1, gpusPerPod: 8}
      queues: [{name: default, quota: {gpu: 8}}]
      policies: [{name: gang, strategy: StrictFIFO}]
      waitForPodsReady: {timeout: 300s, blockAdmission: false, requeuingStrategy: {timestamp: Creation, backoffBaseSeconds: 0}}
      until: 3600s
    runs:
      - name: 'Creation,0'
        expect:
          jobs: {bad: {evicted: [300, 600, 900, 1200, 1500, 1800, 2100, 2400, 2700, 3000, 3300, 3600]}, K: {start: never}}
          findings: [{kind: livelock}]
      - name: 'Creation,60'
        set: {waitForPodsReady.requeuingStrategy.backoffBaseSeconds: 60}
        expect:
          jobs: {K: {start: 300, end: 500}}
      - name: 'Eviction,0'
        set: {waitForPodsReady.requeuingStrategy.timestamp: Eviction}
        expect:
          jobs: {K: {start: 300, end: 500}}

  - id: WR-10
    title: Quota bookkeeping invariant after an eviction
    source: [kubernetes-sigs/kueue#14811]
    reasoning: >-
      A restart that needs 900 s misses the 300 s recovery deadline, so S is evicted at 72300 and its 16 GPUs must be free for W
      immediately (S itself is in backoff until 72360). The report saw the reservation stay for hours with zero pods.
    confidence: medium (S may come back at 72360 and then share; W needs 8 of 16)
    notes:
      - >-
        On a real control plane the recovery clock starts a second later, a lost pod is replaced after 10 s and W is admitted
        about 1.2 s after the eviction.
    scenario:
      cluster:
        nodes:
          - {name: n1, gpus: 8}
          - {name: n2, gpus: 8}
      workload:
        jobs:
          - {id: S, duration: 100000s, queue: q1, pods: 2, gpusPerPod: 8, restarts: [{at: 72000s, readyAfter: 900s}]}
          - {id: W, submit: 72100s, duration: 600s, queue: q2, pods: 1, gpusPerPod: 8}
      queues:
        - {name: q1, quota: {gpu: 16}, cohort: c}
        - {name: q2, quota: {gpu: 0}, cohort: c, borrowingLimit: {gpu: 16}}
      policies: [{name: gang}]
      waitForPodsReady: {timeout: 300s, recoveryTimeout: 300s, blockAdmission: false, requeuingStrategy: {backoffBaseSeconds: 60}}
    runs:
      - expect:
          # The invariant: at every instant, reserved quota = sum over workloads that are admitted and not evicted.
          jobs: {S: {evicted: [72300]}, W: {start: 72300}}
          state: {at: 72300s, quotaOfJob: {S: 0}}
          quotaBalances: true

  - id: QF-01
    title: Head-of-line blocking by one big gang
    source: [kubernetes-sigs/kueue docs cluster_queue (queueing strategy), kubernetes-sigs/kueue#8309, volcano-sh/volcano#4690]
    reasoning: >-
      Strict: 4 GPUs empty for 1000 s (4000) and 12 empty for the last 100 s (1200). Otherwise C runs 2-102 in the hole:
      4*2+4*898=3600, and B is not delayed.
    confidence: high
    scenario:
      cluster:
        nodes:
          - {name: n1, gpus: 8}
          - {name: n2, gpus: 8}
      workload:
        jobs:
          - {id: A, duration: 1000s, pods: 12, gpusPerPod: 1}
          - {id: B, submit: 1s, duration: 500s, pods: 16, gpusPerPod: 1}
          - {id: C, submit: 2s, duration: 100s, pods: 4, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 16}}]
    runs:
      - name: StrictFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]}
        expect:
          jobs: {A: {start: 0}, B: {start: 1000}, C: {start: 1500}}
          makespan: 1600
          gpuSeconds: {unallocated: 5200}
      - name: BestEffortFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: BestEffortFIFO}]}
        expect:
          jobs: {A: {start: 0}, B: {start: 1000}, C: {start: 2}}
          makespan: 1500
          gpuSeconds: {unallocated: 3600}
      - name: EASY backfill
        set:
          workload.jobs:
            - {id: A, duration: 1000s, pods: 12, gpusPerPod: 1, timeLimit: 1000s}
            - {id: B, submit: 1s, duration: 500s, pods: 16, gpusPerPod: 1, timeLimit: 500s}
            - {id: C, submit: 2s, duration: 100s, pods: 4, gpusPerPod: 1, timeLimit: 100s}
          policies: [{name: backfill}]
        expect:
          jobs: {A: {start: 0}, B: {start: 1000}, C: {start: 2}}
          makespan: 1500
          gpuSeconds: {unallocated: 3600}

  - id: QF-02
    title: A steady trickle of small jobs starves a full-node gang
    source:
      - 'kubernetes-sigs/kueue#8309 (comment: gang jobs can starve)'
      - kai-scheduler/KAI-Scheduler#1969
      - ROCm/spur#732
      - volcano-sh/volcano#13
      - volcano-sh/volcano#1901
      - ngageoint/scale#172
    reasoning: >-
      Four small jobs of 2 GPUs always overlap, so all 8 GPUs are never free at once until the stream stops: last arrival 2475
      ends 2575. With N small jobs the wait is 25*(N-1)+100-10: unbounded. Strict or reserved: only the job already running at
      t=10 has to end (t=100). The cost in total throughput is 25 s of makespan.
    confidence: high (checked with a reference program)
    scenario:
      cluster: {nodes: [{name: n1, gpus: 8}]}
      workload:
        jobs:
          - {id: s, count: 100, submitEvery: 25s, duration: 100s, pods: 2, gpusPerPod: 1}
          - {id: B, submit: 10s, duration: 200s, pods: 8, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 8}}]
    runs:
      - name: BestEffortFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: BestEffortFIFO}]}
        expect:
          jobs: {B: {start: 2575, wait: 2565}}
          makespan: 2775
          gpuSeconds: {unallocated: 600}
      - name: StrictFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]}
        expect:
          jobs: {B: {start: 100, wait: 90}}
          makespan: 2800
          gpuSeconds: {unallocated: 800}
      - name: EASY backfill
        set: {'workload.jobs[s].timeLimit': 100s, 'workload.jobs[B].timeLimit': 200s, policies: [{name: backfill}]}
        expect:
          jobs: {B: {start: 100, wait: 90}}
          makespan: 2800

  - id: QF-03
    title: 'EASY backfill gives 8 waves where 7 are possible, and that is correct'
    source: [flux-framework/flux-sched#572]
    reasoning: >-
      28 node-slots of work on 4 nodes: 7 waves of 20 s is the floor. In the first order the one-node jobs are spent before the
      wide ones, so nothing can fill the holes beside the 3-node and odd 2-node jobs: 8 waves and 80 idle node-s for any
      no-reorder policy. In the second order each 3-node job gets a one-node companion. The thread's own start times (second job
      and first filler at the same wave) match.
    confidence: high (checked with a reference program and against the thread)
    notes:
      - 'A GPU stands for a whole node, and the order of the list is that of the queue.'
    scenario:
      cluster: {nodes: [{name: n, count: 4, gpus: 1}]}
      workload:
        jobs:
          - {id: j1, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j2, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j3, duration: 20s, pods: 2, gpusPerPod: 1}
          - {id: j4, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j5, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j6, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j7, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j8, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j9, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j10, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j11, duration: 20s, pods: 1, gpusPerPod: 1}
          - {id: j12, duration: 20s, pods: 4, gpusPerPod: 1}
          - {id: j13, duration: 20s, pods: 3, gpusPerPod: 1}
          - {id: j14, duration: 20s, pods: 2, gpusPerPod: 1}
          - {id: j15, duration: 20s, pods: 2, gpusPerPod: 1}
          - {id: j16, duration: 20s, pods: 2, gpusPerPod: 1}
          - {id: j17, duration: 20s, pods: 3, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 4}}]
    runs:
      - name: small-first/EASY backfill
        set: {policies: [{name: backfill}]}
        expect:
          makespan: 160
          gpuSeconds: {unallocated: 80}
          counts: {waves: 8}
      - name: small-first/StrictFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]}
        expect:
          makespan: 160
          counts: {waves: 8}
      - name: large-first/EASY backfill
        set:
          workload.jobs:
            - {id: j1, duration: 20s, pods: 4, gpusPerPod: 1, timeLimit: 80s}
            - {id: j2, duration: 20s, pods: 3, gpusPerPod: 1, timeLimit: 80s}
            - {id: j3, duration: 20s, pods: 3, gpusPerPod: 1, timeLimit: 80s}
            - {id: j4, duration: 20s, pods: 2, gpusPerPod: 1, timeLimit: 80s}
            - {id: j5, duration: 20s, pods: 2, gpusPerPod: 1, timeLimit: 80s}
            - {id: j6, duration: 20s, pods: 2, gpusPerPod: 1, timeLimit: 80s}
            - {id: j7, duration: 20s, pods: 2, gpusPerPod: 1, timeLimit: 80s}
            - {id: j8, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 70s}
            - {id: j9, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 65s}
            - {id: j10, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 60s}
            - {id: j11, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 55s}
            - {id: j12, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 50s}
            - {id: j13, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 45s}
            - {id: j14, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 40s}
            - {id: j15, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 35s}
            - {id: j16, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 30s}
            - {id: j17, duration: 20s, pods: 1, gpusPerPod: 1, timeLimit: 25s}
          policies: [{name: backfill}]
        expect:
          jobs:
            j1: {start: 0}
            j2: {start: 20}
            j3: {start: 40}
            j4: {start: 60}
            j5: {start: 60}
            j6: {start: 80}
            j7: {start: 80}
            j8: {start: 20}
            j9: {start: 40}
            j10: {start: 100}
            j11: {start: 100}
            j12: {start: 100}
            j13: {start: 100}
            j14: {start: 120}
            j15: {start: 120}
            j16: {start: 120}
            j17: {start: 120}
          makespan: 140
          gpuSeconds: {unallocated: 0}
          counts: {waves: 7}
      - name: large-first/StrictFIFO
        set:
          workload.jobs:
            - {id: j1, duration: 20s, pods: 4, gpusPerPod: 1}
            - {id: j2, duration: 20s, pods: 3, gpusPerPod: 1}
            - {id: j3, duration: 20s, pods: 3, gpusPerPod: 1}
            - {id: j4, duration: 20s, pods: 2, gpusPerPod: 1}
            - {id: j5, duration: 20s, pods: 2, gpusPerPod: 1}
            - {id: j6, duration: 20s, pods: 2, gpusPerPod: 1}
            - {id: j7, duration: 20s, pods: 2, gpusPerPod: 1}
            - {id: j8, duration: 20s, pods: 1, gpusPerPod: 1}
            - {id: j9, duration: 20s, pods: 1, gpusPerPod: 1}
            - {id: j10, duration: 20s, pods: 1, gpusPerPod: 1}
            - {id: j11, duration: 20s, pods: 1, gpusPerPod: 1}
            - {id: j12, duration: 20s, pods: 1, gpusPerPod: 1}
            - {id: j13, duration: 20s, pods: 1, gpusPerPod: 1}
            - {id: j14, duration: 20s, pods: 1, gpusPerPod: 1}
            - {id: j15, duration: 20s, pods: 1, gpusPerPod: 1}
            - {id: j16, duration: 20s, pods: 1, gpusPerPod: 1}
            - {id: j17, duration: 20s, pods: 1, gpusPerPod: 1}
          policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]
        expect:
          makespan: 160
          counts: {waves: 8}

  - id: QF-09
    title: BestEffort must not stop at a cluster of unschedulable heads
    source: [kubernetes-sigs/kueue#2270, kubernetes-sigs/kueue#9715, kubernetes-sigs/kueue#2391]
    reasoning: >-
      Seven of eight GPUs are busy. A, B, C need four each and cannot start until 5000; E and F need no GPU and G needs the one
      free GPU, so all three start at submission. At 5000 A and B (8 GPUs) start, C follows at 5100.
    confidence: high
    notes:
      - On a real control plane it is as in PG-02.
    scenario:
      cluster: {nodes: [{name: n1, gpus: 8}]}
      workload:
        jobs:
          - {id: run, duration: 5000s, pods: 7, gpusPerPod: 1}
          - {id: A, submit: 1s, duration: 100s, pods: 4, gpusPerPod: 1}
          - {id: B, submit: 1s, duration: 100s, pods: 4, gpusPerPod: 1}
          - {id: C, submit: 1s, duration: 100s, pods: 4, gpusPerPod: 1}
          - {id: E, submit: 2s, duration: 100s, pods: 1, gpusPerPod: 0}
          - {id: F, submit: 3s, duration: 100s, pods: 1, gpusPerPod: 0}
          - {id: G, submit: 4s, duration: 100s, pods: 1, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 8}}]
      policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: BestEffortFIFO}]
    runs:
      - expect:
          jobs: {A: {start: 5000}, B: {start: 5000}, C: {start: 5100}, E: {start: 2}, F: {start: 3}, G: {start: 4}}

  - id: QF-10
    title: One user's hundred jobs in front of another user's single job
    source:
      - kubernetes-sigs/kueue#2297
      - kubernetes-sigs/kueue#12653 (round-robin KEP)
      - cBio/cbio-cluster#44
      - codalab/codalab-worksheets#239
    reasoning: >-
      25 waves of four fill 1500 s before b under FIFO. Round-robin gives b one of the four slots of the first wave that frees
      (t=60). 101 jobs on 4 slots need 26 waves in both cases.
    confidence: high
    scenario:
      cluster: {nodes: [{name: n1, gpus: 4}]}
      workload:
        jobs:
          - {id: a, count: 100, duration: 60s, tenant: a, pods: 1, gpusPerPod: 1}
          - {id: b, submit: 1s, duration: 60s, tenant: b, pods: 1, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 4}}]
    runs:
      - name: FIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]}
        expect:
          jobs: {b: {start: 1500, wait: 1499}}
          makespan: 1560
      - name: round-robin by user
        set:
          'workload.jobs[a].timeLimit': 60s
          'workload.jobs[b].timeLimit': 60s
          policies: [{name: backfill, fairShareWeight: '1000'}]
        expect:
          jobs: {b: {start: 60, wait: 59}}
          makespan: 1560

  - id: FR-01
    title: Quota-only admission of an unplaceable pod blocks a placeable one
    source:
      - kubernetes-sigs/kueue#4329
      - kubernetes-sigs/kueue#5243
      - kubernetes-sigs/kueue#6214
      - kubernetes-sigs/kueue docs all_or_nothing
    reasoning: >-
      D takes the last 2 GPUs of quota at t=10 but no node has 2 free; E, which would fit, finds no quota. Idle: 2*3600=7200. With
      placement checks E runs 20-620: 2*20+1*600+2*2980=6600.
    confidence: high
    notes:
      - On a real control plane it is as in PG-02.
    scenario:
      cluster:
        nodes:
          - {name: n1, gpus: 8}
          - {name: n2, gpus: 8}
      workload:
        jobs:
          - {id: L1, count: 7, duration: 3600s, pods: 1, gpusPerPod: 1, node: n1}
          - {id: L2, count: 7, duration: 3600s, pods: 1, gpusPerPod: 1, node: n2}
          - {id: D, submit: 10s, duration: 600s, pods: 1, gpusPerPod: 2}
          - {id: E, submit: 20s, duration: 600s, pods: 1, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 16}}]
      until: 3600s
    runs:
      - name: gang-quota (no timeout)
        set: {policies: [{name: gang}]}
        expect:
          jobs: {D: {admitted: [10], start: 3600}, E: {start: 3600}}
          gpuSeconds: {unallocated: 7200}
      - name: gang-placement/BestEffortFIFO
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: BestEffortFIFO}]}
        expect:
          jobs: {D: {start: 3600}, E: {start: 20}}
          gpuSeconds: {unallocated: 6600}

  - id: FR-03
    title: Spread versus pack placement of one-GPU jobs before a four-GPU job
    source:
      - skypilot-org/skypilot#5423
      - kai-scheduler/KAI-Scheduler#109
      - pytorch/ci-infra#828
      - siutsin/otaru#2805
      - microsoft/pai#2013
    reasoning: >-
      Least-allocated scoring alternates nodes, so four GPUs are free as 2+2 and B waits until one node is completely empty: n1 at
      3602 (s0 ends 3600, s2 ends 3602), before n2 at 3603. Most-allocated packs n1 and leaves n2 whole, so B starts at once.
    confidence: high
    notes:
      - Ties go to the node with the lowest name.
    scenario:
      cluster:
        nodes:
          - {name: n1, gpus: 4}
          - {name: n2, gpus: 4}
      workload:
        jobs:
          - {id: s0, duration: 3600s, pods: 1, gpusPerPod: 1}
          - {id: s1, submit: 1s, duration: 3600s, pods: 1, gpusPerPod: 1}
          - {id: s2, submit: 2s, duration: 3600s, pods: 1, gpusPerPod: 1}
          - {id: s3, submit: 3s, duration: 3600s, pods: 1, gpusPerPod: 1}
          - {id: B, submit: 10s, duration: 600s, pods: 1, gpusPerPod: 4}
      queues: [{name: default, quota: {gpu: 8}}]
    runs:
      - name: pod-default/spread
        set: {policies: [{name: per-pod, profile: spread}]}
        expect:
          jobs: {s0: {nodes: [n1]}, s1: {nodes: [n2]}, s2: {nodes: [n1]}, s3: {nodes: [n2]}, B: {start: 3602}}
          state: {at: 10s, freeGPUs: 4, largestFreeBlock: 2}
      - name: pod-default/pack
        set: {policies: [{name: per-pod, profile: pack}]}
        expect:
          jobs: {s0: {nodes: [n1]}, s1: {nodes: [n1]}, s2: {nodes: [n1]}, s3: {nodes: [n1]}, B: {start: 10}}

  - id: FR-04
    title: Best-fit takes the only big hole; least-free-capacity keeps it
    source: [kubernetes-sigs/kueue#4474, kubernetes-sigs/kueue#14850, kubernetes-sigs/kueue#7214]
    reasoning: >-
      A's three one-GPU pods fit no single host. BestFit starts with the biggest hole (x1), least-free with the small ones, which
      leaves x1 for B's 2-GPU pod. (Where one host holds everything, both take the smallest such host.)
    confidence: high (example from the thread)
    scenario:
      cluster:
        nodes:
          - {name: x1, gpus: 2}
          - {name: x2, gpus: 1}
          - {name: x3, gpus: 1}
          - {name: x4, gpus: 1}
      workload:
        jobs:
          - {id: A, duration: 600s, pods: 3, gpusPerPod: 1}
          - {id: B, submit: 1s, duration: 600s, pods: 1, gpusPerPod: 2}
      queues: [{name: default, quota: {gpu: 5}}]
    runs:
      - name: TAS BestFit
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit}]}
        expect:
          jobs: {A: {nodes: [x1, x1, x2]}, B: {start: 600}}
      - name: TAS LeastFreeCapacity
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: LeastFreeCapacity}]}
        expect:
          jobs: {A: {nodes: [x2, x3, x4]}, B: {start: 1}}

  - id: FR-06
    title: 'Sixteen pods over two racks of fifteen: 15+1 or 8+8'
    source: [kubernetes-sigs/kueue#6554, kubernetes-sigs/kueue#6851]
    reasoning: >-
      No rack holds 16, two do. BestFit fills the first; balanced maximises the smallest share over the minimum number of racks
      (16/2). Each rack is one host with 15 GPUs.
    confidence: high
    scenario:
      cluster:
        levels: [rack, host]
        nodes:
          - {name: h1, gpus: 15, path: [r1]}
          - {name: h2, gpus: 15, path: [r2]}
      workload: {jobs: [{id: P, duration: 1s, pods: 16, gpusPerPod: 1, topology: {preferred: rack}}]}
      queues: [{name: default, quota: {gpu: 30}}]
    runs:
      - name: TAS BestFit
        set: {policies: [{name: gang-topology, mode: unconstrained, placement: BestFit}]}
        expect:
          state: {at: 0s, podsInDomain: {r1: 15, r2: 1}}
      - name: TAS Balanced
        set: {policies: [{name: gang-topology, balanced: 'on'}]}
        expect:
          state: {at: 0s, podsInDomain: {r1: 8, r2: 8}}

  - id: FR-08
    title: 'Uneven leaf groups: an eight-host gang fits in 2 of 15'
    source: [marin-community/marin#6950]
    reasoning: >-
      Sum of floor(size/8) over leaf groups is 2 (sizes 8 and 11); over superpods 41 and 23 it is 5+2=7; over the fabric 8. Eight
      gangs therefore need 4, 2 or 1 waves. A 12-host leaf requirement must be rejected up front.
    confidence: high
    scenario:
      cluster:
        levels: [superpod, leaf, host]
        nodes:
          - {name: A-00, count: 1, gpus: 8, path: [A, A-00]}
          - {name: A-01, count: 1, gpus: 8, path: [A, A-01]}
          - {name: A-02, count: 2, gpus: 8, path: [A, A-02]}
          - {name: A-03, count: 2, gpus: 8, path: [A, A-03]}
          - {name: A-04, count: 2, gpus: 8, path: [A, A-04]}
          - {name: A-05, count: 3, gpus: 8, path: [A, A-05]}
          - {name: A-06, count: 3, gpus: 8, path: [A, A-06]}
          - {name: A-07, count: 3, gpus: 8, path: [A, A-07]}
          - {name: A-08, count: 5, gpus: 8, path: [A, A-08]}
          - {name: A-09, count: 5, gpus: 8, path: [A, A-09]}
          - {name: A-10, count: 6, gpus: 8, path: [A, A-10]}
          - {name: A-11, count: 8, gpus: 8, path: [A, A-11]}
          - {name: B-00, count: 6, gpus: 8, path: [B, B-00]}
          - {name: B-01, count: 6, gpus: 8, path: [B, B-01]}
          - {name: B-02, count: 11, gpus: 8, path: [B, B-02]}
      workload: {jobs: [{id: g, count: 8, duration: 3600s, pods: 8, gpusPerPod: 8}]}
      queues: [{name: default, quota: {gpu: 512}}]
    runs:
      - name: gang-topology/required leaf
        set: {policies: [{name: gang-topology, level: leaf, mode: required}]}
        expect:
          makespan: 14400
          counts: {concurrent: 2}
          state: {at: 0s, hostsIdle: 48, hostsUsed: 16}
      - name: gang-topology/required superpod
        set: {policies: [{name: gang-topology, level: superpod, mode: required}]}
        expect:
          makespan: 7200
          counts: {concurrent: 7}
          state: {at: 0s, hostsIdle: 8}
      - name: gang-topology/preferred
        set: {policies: [{name: gang-topology, mode: preferred}]}
        expect:
          makespan: 3600
          counts: {concurrent: 8}
          state: {at: 0s, hostsIdle: 0}
      - name: job needing 12 hosts in one leaf
        set:
          workload.jobs: [{id: alone, duration: 1s, pods: 12, gpusPerPod: 8}]
          policies: [{name: gang-topology, level: leaf, mode: required}]
        expect:
          findings: [{kind: never_fits}]
      - name: job needing 12 hosts in one leaf
        set:
          workload.jobs: [{id: alone, duration: 1s, pods: 11, gpusPerPod: 8}]
          policies: [{name: gang-topology, level: leaf, mode: required}]
        expect:
          # The largest leaf group has 11 hosts.
          jobs: {alone: {start: 0}}

  - id: FR-10
    title: 'Victim selection must free every blocking dimension, not only GPUs'
    source: [kubernetes-sigs/kueue#10497, kubernetes-sigs/kueue#4439, kubernetes-sigs/kueue#4270]
    reasoning: 'H needs 8 GPUs and two pod slots. Evicting only the GPU holder leaves one pod slot, so both must go.'
    confidence: high (the exact shape of H is mine; the report is truncated in my copy)
    scenario:
      cluster: {nodes: [{name: n1, gpus: 8, pods: 2}]}
      workload:
        jobs:
          - {id: low-gpu, duration: 5000s, pods: 1, gpusPerPod: 8}
          - {id: low-cpu, duration: 5000s, pods: 1, gpusPerPod: 0, cpuPerPod: 1}
          - {id: H, submit: 10s, duration: 600s, priority: 10, pods: 2, gpusPerPod: 4}
      queues: [{name: q, quota: {gpu: 16, cpu: 128}, preemption: {withinClusterQueue: LowerPriority}}]
      policies: [{name: gang-topology}]
    runs:
      - expect:
          jobs: {low-gpu: {evicted: [10]}, low-cpu: {evicted: [10]}, H: {evicted: [], start: 10}}
          counts: {preemptions: 2}

  - id: FR-12
    title: CPU exhaustion strands GPUs
    source: [StatCan/jupyter-apis#57, kai-scheduler/KAI-Scheduler#1373, ray-project/ray#20051]
    reasoning: >-
      Two 16-CPU pods fill a 32-CPU node with 6 GPUs left over. The fifth job waits an hour with 12 GPUs free. 'Free' and 'usable
      by this queue' must be separate numbers.
    confidence: high
    notes:
      - strandedGPUs is the metric gpus.stranded beside the ledger (in the ledger j-4 claims 1 and 11 are no_demand).
    scenario:
      cluster:
        nodes:
          - {name: n1, gpus: 8, cpu: 32}
          - {name: n2, gpus: 8, cpu: 32}
      workload: {jobs: [{id: j, count: 5, duration: 3600s, pods: 1, gpusPerPod: 1, cpuPerPod: 16}]}
      queues: [{name: default, quota: {gpu: 16}}]
      policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: BestEffortFIFO}]
    runs:
      - expect:
          jobs: {j-4: {start: 3600}}
          state: {at: 0s, unallocatedGPUs: 12, pending: 1, running: 4, strandedGPUs: 12}

  - id: PQ-01
    title: Reclaim blocked by a request that can never fit
    source: [kubernetes-sigs/kueue#6947, kubernetes-sigs/kueue#6929]
    reasoning: >-
      Cohort capacity is 3. a4 (4) can never fit. a3 reclaims the unit lent to B once, runs, and b1 returns. The report shows a4
      going back to the head each cycle so that b1 is re-admitted and preempted for ever.
    confidence: high
    notes:
      - 'The reported, faulty outcome has unbounded preemptions, and a3 never starts.'
      - >-
        On a real control plane victims' quota returns after about 150 ms and the preemptor's pods wait through the victims'
        grace.
    scenario:
      cluster: {nodes: [{name: n, count: 3, gpus: 1}]}
      workload:
        jobs:
          - {id: b1, duration: 10000s, queue: B, pods: 1, gpusPerPod: 1}
          - {id: a4, submit: 1s, duration: 100s, queue: A, pods: 4, gpusPerPod: 1}
          - {id: a3, submit: 2s, duration: 100s, queue: A, pods: 3, gpusPerPod: 1}
      queues:
        - {name: A, quota: {gpu: 3}, cohort: c, preemption: {reclaimWithinCohort: Any}}
        - {name: B, quota: {gpu: 0}, cohort: c}
      policies: [{name: gang, strategy: BestEffortFIFO}]
    runs:
      - expect:
          jobs: {b1: {lastStart: 102}, a3: {start: 2, end: 102}}
          counts: {preemptions: 1}
          findings: [{kind: never_fits, jobs: [a4]}]

  - id: PQ-02
    title: Priority-blind ordering makes preempt-admit-preempt
    source: [kubernetes-sigs/kueue#2821, kubernetes-sigs/kueue#6861]
    reasoning: >-
      8 units, 6 used, 2 free; h needs 3 and evicts b1 (low, borrowing). With priority first h takes 3 of the 5 free and b1 (3) no
      longer fits (2). With age first b1 is older, is admitted again, and h must evict it again.
    confidence: medium-high
    notes:
      - On a real control plane it is as in PQ-01.
    scenario:
      cluster: {nodes: [{name: n, count: 8, gpus: 1}]}
      workload:
        jobs:
          - {id: a1, duration: 10000s, queue: A, priority: 10, pods: 3, gpusPerPod: 1}
          - {id: b1, duration: 10000s, queue: B, pods: 3, gpusPerPod: 1}
          - {id: h, submit: 10s, duration: 1000s, queue: A, priority: 10, pods: 3, gpusPerPod: 1}
      queues:
        - name: A
          quota: {gpu: 2}
          cohort: c
          preemption: {reclaimWithinCohort: LowerPriority, borrowWithinCohort: {policy: LowerPriority}}
        - {name: B, quota: {gpu: 2}, cohort: c}
        - {name: shared, quota: {gpu: 4}, cohort: c}
      until: 3600s
    runs:
      - name: sorting on
        set: {policies: [{name: gang}]}
        expect:
          jobs: {b1: {lastStart: 1010}, h: {start: 10}}
          counts: {preemptions: 1}
      - name: sorting off
        set: {policies: [{name: gang, sorting: age}]}
        expect:
          # The preemptions are unbounded.
          jobs: {h: {start: never}}
          moreThan: {preemptions: 10}
          findings: [{kind: livelock}]

  - id: PQ-03
    title: 'Fair sharing: 8 units, queue one holds all in twos, queue two asks for 3, 4, 5 or 6'
    source: [kubernetes-sigs/kueue#7101, kubernetes-sigs/kueue KEP-1714]
    reasoning: >-
      Share = borrowed/8, p1 starts at 8/8. Rule 1 wants asker's share <= victim queue's share after the eviction; rule 2 wants
      asker's share < victim queue's current share. Ask 4: 4/8<=6/8 and 4/8<=4/8: two evictions free 4. Ask 5: first by rule 1
      (5/8<=6/8), second only by rule 2 (5/8<6/8), third needs 5/8<=2/8 or 5/8<4/8: refused, so nothing is evicted. Ask 6: first
      by rule 1 (6/8<=6/8), second needs 6/8<=4/8 or 6/8<6/8: refused. Ask 3: two evictions free 4 and one unit stays idle,
      because a two-unit job does not fit and p1 at 6/8 could not take anything from p2 at 3/8. The report saw endless flapping at
      this point and expected exactly 6 no, 5 no, 4 yes.
    confidence: 'high for the rule, medium for tie handling'
    notes:
      - The strategies are LessThanOrEqualToFinalShare and LessThanInitialShare. No further preemption follows in any run.
    scenario:
      cluster: {nodes: [{name: n, count: 8, gpus: 1}]}
      workload:
        jobs:
          - {id: p1w, count: 4, duration: 10000s, queue: p1, pods: 2, gpusPerPod: 1}
          - {id: p2w, submit: 10s, duration: 10000s, queue: p2, pods: 3, gpusPerPod: 1}
      queues:
        - {name: p1, quota: {gpu: 0}, cohort: cohort, preemption: {reclaimWithinCohort: Any}}
        - {name: p2, quota: {gpu: 0}, cohort: cohort, preemption: {reclaimWithinCohort: Any}}
      cohorts: [{name: cohort, quota: {gpu: 8}}]
      policies: [{name: gang, fairSharing: 'on'}]
      until: 100s
    runs:
      - name: ask 3
        expect:
          # The shares are 0.5 and 0.375.
          jobs: {p2w: {admitted: [10]}}
          counts: {preemptions: 2}
          state: {at: 100s, freeGPUs: 1, gpusOfQueue: {p1: 4, p2: 3}}
      - name: ask 4
        set: {'workload.jobs[p2w].pods': 4}
        expect:
          # The shares are 0.5 and 0.5.
          jobs: {p2w: {admitted: [10]}}
          counts: {preemptions: 2}
          state: {at: 100s, gpusOfQueue: {p1: 4, p2: 4}}
      - name: ask 5
        set: {'workload.jobs[p2w].pods': 5}
        expect:
          jobs: {p2w: {admitted: []}}
          counts: {preemptions: 0}
      - name: ask 6
        set: {'workload.jobs[p2w].pods': 6}
        expect:
          jobs: {p2w: {admitted: []}}
          counts: {preemptions: 0}

  - id: PQ-04
    title: Weighted fair shares in a two-level tree
    source: [kubernetes-sigs/kueue KEP-1714 story 3, kubernetes-sigs/kueue#10872]
    reasoning: 'Equal weights at the top: 150 each. Inside C1 the weights 1:1:3 give 30:30:90.'
    confidence: high (documented example)
    notes:
      - 400 jobs stand for the endless demand of a queue.
    scenario:
      cluster: {nodes: [{name: n1, count: 300, gpus: 1}]}
      workload:
        jobs:
          - {id: 1A, count: 400, duration: 600s, queue: 1A, pods: 1, gpusPerPod: 1}
          - {id: 1B, count: 400, duration: 600s, queue: 1B, pods: 1, gpusPerPod: 1}
          - {id: 1C, count: 400, duration: 600s, queue: 1C, pods: 1, gpusPerPod: 1}
          - {id: 2A, count: 400, duration: 600s, queue: 2A, pods: 1, gpusPerPod: 1}
      queues:
        - {name: 1A, quota: {gpu: 0}, cohort: C1, fairWeight: 1, preemption: {reclaimWithinCohort: Any}}
        - {name: 1B, quota: {gpu: 0}, cohort: C1, fairWeight: 1, preemption: {reclaimWithinCohort: Any}}
        - {name: 1C, quota: {gpu: 0}, cohort: C1, fairWeight: 3, preemption: {reclaimWithinCohort: Any}}
        - {name: 2A, quota: {gpu: 0}, cohort: C2, fairWeight: 1, preemption: {reclaimWithinCohort: Any}}
        - {name: CS, quota: {gpu: 300}, cohort: root, preemption: {reclaimWithinCohort: Any}}
      cohorts:
        - {name: C1, parent: root, fairWeight: 1}
        - {name: C2, parent: root, fairWeight: 1}
      policies: [{name: gang, fairSharing: 'on'}]
      until: 1s
    runs:
      - expect:
          state: {at: 1s, gpusOfQueue: {C1: 150, C2: 150, 1A: 30, 1B: 30, 1C: 90, 2A: 150}}

  - id: PQ-05
    title: 'Preempt one, borrow one'
    source: [kubernetes-sigs/kueue#533]
    reasoning: '20 units, 19 used. h needs 2: the free unit belongs to B and may be borrowed, so one victim in A is enough.'
    confidence: high
    notes:
      - The worse alternative has 2 preemptions.
      - On a real control plane it is as in PQ-01.
    scenario:
      cluster: {nodes: [{name: n, count: 20, gpus: 1}]}
      workload:
        jobs:
          - {id: a, count: 10, duration: 10000s, queue: A, pods: 1, gpusPerPod: 1}
          - {id: b, count: 9, duration: 10000s, queue: B, pods: 1, gpusPerPod: 1}
          - {id: h, submit: 10s, duration: 100s, queue: A, priority: 10, pods: 2, gpusPerPod: 1}
      queues:
        - {name: A, quota: {gpu: 10}, cohort: c, preemption: {withinClusterQueue: LowerPriority}}
        - {name: B, quota: {gpu: 10}, cohort: c}
      policies: [{name: gang}]
    runs:
      - expect:
          jobs: {h: {start: 10}}
          counts: {preemptions: 1}
          state: {at: 10s, freeGPUs: 0}

  - id: PQ-11
    title: Lending and borrowing limits
    source: [kubernetes-sigs/kueue#1751 (lendingLimit docs), kubernetes-sigs/kueue docs cluster_queue (borrowingLimit)]
    reasoning: 'A may use 9 plus what B lends (1) or plus what A may borrow (1): 10. B can always use 12 plus A''s 9.'
    confidence: high (documented)
    notes:
      - '400 jobs stand for the endless demand of a queue, first in A only and then in B only.'
    scenario:
      cluster: {nodes: [{name: n, count: 21, gpus: 1}]}
      workload: {jobs: [{id: A, count: 400, duration: 10000s, queue: A, pods: 1, gpusPerPod: 1}]}
      queues:
        - {name: A, quota: {gpu: 9}, cohort: c}
        - {name: B, quota: {gpu: 12}, cohort: c, lendingLimit: {gpu: 1}}
      policies: [{name: gang}]
      until: 1s
    runs:
      - name: B.lending_limit=1/A
        expect:
          state: {at: 1s, gpusOfQueue: {A: 10}}
      - name: B.lending_limit=1/B
        set: {workload.jobs: [{id: B, count: 400, duration: 10000s, queue: B, pods: 1, gpusPerPod: 1}]}
        expect:
          state: {at: 1s, gpusOfQueue: {B: 21}}
      - name: A.borrowing_limit=1/A
        set: {'queues[A].borrowingLimit': {gpu: 1}, 'queues[B].lendingLimit': null}
        expect:
          state: {at: 1s, gpusOfQueue: {A: 10}}
      - name: A.borrowing_limit=1/B
        set:
          workload.jobs: [{id: B, count: 400, duration: 10000s, queue: B, pods: 1, gpusPerPod: 1}]
          'queues[A].borrowingLimit': {gpu: 1}
          'queues[B].lendingLimit': null
        expect:
          state: {at: 1s, gpusOfQueue: {B: 21}}
      - name: none/A
        set: {'queues[B].lendingLimit': null}
        expect:
          state: {at: 1s, gpusOfQueue: {A: 21}}
      - name: none/B
        set:
          workload.jobs: [{id: B, count: 400, duration: 10000s, queue: B, pods: 1, gpusPerPod: 1}]
          'queues[B].lendingLimit': null
        expect:
          state: {at: 1s, gpusOfQueue: {B: 21}}

  - id: PQ-13
    title: Order independence of equal-share preemption
    source: [kubernetes-sigs/kueue#6763, kubernetes-sigs/kueue#11910]
    reasoning: >-
      p1 and p2 have equal shares 4/8. One two-unit victim is enough. A hash-ordered choice that changes between cycles evicts one
      from each: two instead of one.
    confidence: high
    notes:
      - The victim is fixed by a documented tie-break (for instance the name of the queue).
      - >-
        The case was conceived with 100 repeats that permute queues, cohorts and the order in which workloads enter caches, while
        job rows keep their order. The suite makes one repeat of the same input.
    scenario:
      cluster: {nodes: [{name: n, count: 8, gpus: 1}]}
      workload:
        jobs:
          - {id: p1w0, duration: 10000s, queue: p1, pods: 2, gpusPerPod: 1}
          - {id: p1w1, duration: 10000s, queue: p1, pods: 2, gpusPerPod: 1}
          - {id: p2w0, duration: 10000s, queue: p2, pods: 2, gpusPerPod: 1}
          - {id: p2w1, duration: 10000s, queue: p2, pods: 2, gpusPerPod: 1}
          - {id: p3w, submit: 10s, duration: 1000s, queue: p3, pods: 2, gpusPerPod: 1}
      queues:
        - {name: p1, quota: {gpu: 0}, cohort: cohort, preemption: {reclaimWithinCohort: Any}}
        - {name: p2, quota: {gpu: 0}, cohort: cohort, preemption: {reclaimWithinCohort: Any}}
        - {name: p3, quota: {gpu: 0}, cohort: cohort, preemption: {reclaimWithinCohort: Any}}
      cohorts: [{name: cohort, quota: {gpu: 8}}]
      policies: [{name: gang, fairSharing: 'on'}]
    runs:
      - expect:
          counts: {preemptions: 1}
          repeatable: true

  - id: NW-01
    title: All-reduce bound by a 4:1 oversubscribed uplink
    source: [NVIDIA/nccl-tests doc/PERFORMANCE.md, NVIDIA/nccl#1453, NVIDIA/nccl-tests#169, ecmwf/WeatherGenerator#2288]
    reasoning: >-
      2*7/8*10/50=0.35 s; with 12.5 GB/s it is 1.4 s. 1000 steps: 1350 s against 2400 s, slowdown 1.7778, and 64 GPUs*1050 s=18.67
      GPU-hours extra.
    confidence: high
    notes:
      - 'The model is t = S/B * 2(n-1)/n with n=8 nodes, where B is the slowest link in the ring.'
    scenario:
      cluster: {levels: [rack, host], synthetic: {gpus: 8, hosts: 8, racks: 2}}
      fabric:
        profile: custom
        levels: {rack: {oversubscription: 4, hostGBps: 12.5}}
        domainBusGBps: 400
        nics: 1
        nicGBps: 50
        algorithm: hierarchical
      workload:
        jobs:
          - id: T
            steps: 1000
            podSets:
              - {name: p0, pods: 1, gpusPerPod: 8, node: host-00}
              - {name: p1, pods: 1, gpusPerPod: 8, node: host-01}
              - {name: p2, pods: 1, gpusPerPod: 8, node: host-02}
              - {name: p3, pods: 1, gpusPerPod: 8, node: host-03}
              - {name: p4, pods: 1, gpusPerPod: 8, node: host-04}
              - {name: p5, pods: 1, gpusPerPod: 8, node: host-05}
              - {name: p6, pods: 1, gpusPerPod: 8, node: host-06}
              - {name: p7, pods: 1, gpusPerPod: 8, node: host-07}
            model: {gradientGB: 10, compute: 1s, overlap: 0}
      policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]
    runs:
      - expect:
          # Same rack: an all-reduce takes 0.35 s and a step 1.35 s.
          jobs: {T: {start: 0, end: 1350}}
      - set:
          'workload.jobs[T].podSets':
            - {name: p0, pods: 1, gpusPerPod: 8, node: host-00}
            - {name: p1, pods: 1, gpusPerPod: 8, node: host-01}
            - {name: p2, pods: 1, gpusPerPod: 8, node: host-02}
            - {name: p3, pods: 1, gpusPerPod: 8, node: host-03}
            - {name: p4, pods: 1, gpusPerPod: 8, node: host-08}
            - {name: p5, pods: 1, gpusPerPod: 8, node: host-09}
            - {name: p6, pods: 1, gpusPerPod: 8, node: host-10}
            - {name: p7, pods: 1, gpusPerPod: 8, node: host-11}
        expect:
          # Across racks: an all-reduce takes 1.4 s and a step 2.4 s. The slowdown, end over work, is 1.7778, or 18.67 extra
          # GPU-hours.
          jobs: {T: {start: 0, end: 2400, work: 1350}}
          state: {at: 0s, quotaOfJob: {T: 64}}

  - id: NW-02
    title: Two rings share one uplink
    source:
      - https://arxivlens.com/explained/isolated-scheduling-for-distributed-training-tasks-in-gpu-clusters-2186-1464889
      - NVIDIA/nccl#1453
      - flux-framework/flux-core#750
      - E3SM-Project/E3SM#4281
    reasoning: >-
      n=4: 2*3/4*10/50=0.3 s alone; half the bandwidth doubles it. 100 steps: 130 s against 160 s. Placing each job inside one
      rack would restore 130 s for both.
    confidence: high under the stated sharing rule
    notes:
      - >-
        Sharing is max-min fair per direction, a ring crosses the uplink once per direction, and the phases of the jobs are
        aligned.
    scenario:
      cluster: {levels: [rack, host], synthetic: {gpus: 8, hosts: 4, racks: 2}}
      fabric:
        profile: custom
        levels: {rack: {oversubscription: 4}}
        domainBusGBps: 400
        nics: 1
        nicGBps: 50
        algorithm: hierarchical
        contention: flow
      workload:
        jobs:
          - id: T1
            steps: 100
            podSets:
              - {name: p0, pods: 1, gpusPerPod: 8, node: host-0}
              - {name: p1, pods: 1, gpusPerPod: 8, node: host-1}
              - {name: p2, pods: 1, gpusPerPod: 8, node: host-4}
              - {name: p3, pods: 1, gpusPerPod: 8, node: host-5}
            model: {gradientGB: 10, compute: 1s, overlap: 0}
      policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]
    runs:
      - expect:
          # Alone: an all-reduce takes 0.3 s and a step 1.3 s.
          jobs: {T1: {start: 0, end: 130}}
      - set:
          workload.jobs:
            - id: T1
              steps: 100
              podSets:
                - {name: p0, pods: 1, gpusPerPod: 8, node: host-0}
                - {name: p1, pods: 1, gpusPerPod: 8, node: host-1}
                - {name: p2, pods: 1, gpusPerPod: 8, node: host-4}
                - {name: p3, pods: 1, gpusPerPod: 8, node: host-5}
              model: {gradientGB: 10, compute: 1s, overlap: 0}
            - id: T2
              steps: 100
              podSets:
                - {name: p0, pods: 1, gpusPerPod: 8, node: host-2}
                - {name: p1, pods: 1, gpusPerPod: 8, node: host-3}
                - {name: p2, pods: 1, gpusPerPod: 8, node: host-6}
                - {name: p3, pods: 1, gpusPerPod: 8, node: host-7}
              model: {gradientGB: 10, compute: 1s, overlap: 0}
        expect:
          # Together: an all-reduce takes 0.6 s and a step 1.6 s. The slowdown, end over work, is 1.2308.
          jobs: {T1: {start: 0, end: 160, work: 130}, T2: {start: 0, end: 160, work: 130}}

  - id: EL-01
    title: Partial admission instead of waiting
    source: [kubernetes-sigs/kueue#12281, kubernetes-sigs/kueue#12890]
    reasoning: 'Work is 8*600=4800 GPU-s. Six GPUs are free: 4800/6=800 s, finished before the rigid job would start.'
    confidence: high (assuming linear scaling)
    notes:
      - A real batch Job runs 6 and then 2 as a second wave and ends at 1200; 800 holds for an elastic job.
    scenario:
      cluster: {nodes: [{name: n, count: 8, gpus: 1}]}
      workload:
        jobs:
          - {id: r, duration: 1000s, pods: 2, gpusPerPod: 1}
          - {id: e, duration: 600s, pods: 8, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 8}}]
      policies: [{name: gang}]
    runs:
      - name: rigid
        expect:
          jobs: {e: {start: 1000, end: 1600}}
      - name: partial admission (min 4)
        set: {'workload.jobs[e].minPods': 4}
        expect:
          jobs: {e: {start: 0, end: 800, pods: 6}}

  - id: CP-01
    title: How many nodes for p95 wait of at most 30 minutes
    source:
      - kubernetes-sigs/kueue#13159
      - https://fhalde.github.io/posts/sizing/
      - https://slurm-training.apps.bioteam.cloud/leadership/capacity-planning
    reasoning: >-
      Each burst needs 10 half-hours = 5 node-hours per hour, so 5 nodes are exactly critical: five jobs wait 0 and five wait
      1800. Between 6 and 9 nodes p95 does not move: the last job of each burst still waits a full round. Whether the target says
      'at most' or 'below' 30 minutes doubles the answer; and the quantile definition must be stated.
    confidence: high (checked with a reference program)
    notes:
      - A job takes one node. Ten arrive every hour on the hour. Quantiles are by nearest rank.
      - 'Four nodes are unstable: the load is 5 node-hours per hour, and the wait grows without bound.'
    scenario:
      cluster: {nodes: [{name: n, count: 4, gpus: 1}]}
      workload:
        jobs:
          - {id: a, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
          - {id: b, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
          - {id: c, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
          - {id: d, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
          - {id: e, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
          - {id: f, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
          - {id: g, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
          - {id: h, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
          - {id: i, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
          - {id: j, count: 24, submitEvery: 3600s, duration: 1800s, pods: 1, gpusPerPod: 1}
      policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]
    runs:
      - sizing:
          nodes: [4, 5, 6, 7, 8, 9, 10]
          smallest: {p95<=1800: 5, p95<1800: 10, p90==0: 9}
          metrics:
            4:
              wait.p50_seconds: 10800
              wait.p90_seconds: 19800
              wait.p95_seconds: 21600
              wait.max_seconds: 23400
              offered_load: 1.25
            5: {wait.p50_seconds: 0, wait.p90_seconds: 1800, wait.p95_seconds: 1800, wait.max_seconds: 1800, offered_load: 1}
            6:
              wait.p50_seconds: 0
              wait.p90_seconds: 1800
              wait.p95_seconds: 1800
              wait.max_seconds: 1800
              offered_load: 0.833333333
            9:
              wait.p50_seconds: 0
              wait.p90_seconds: 0
              wait.p95_seconds: 1800
              wait.max_seconds: 1800
              offered_load: 0.555555556
            10: {wait.p50_seconds: 0, wait.p90_seconds: 0, wait.p95_seconds: 0, wait.max_seconds: 0, offered_load: 0.5}

  - id: CP-03
    title: 'Queueing-theory anchor: M/M/2'
    source: [inference-sim/inference-sim#319, kvcache-ai/AgentENV#262]
    reasoning: >-
      Erlang C with a=1.5, c=2: 4.5/(1+1.5+4.5)=0.6429; mean wait 0.6429/(2-1.5)=1.2857 h. A simulator that misses this by more
      than the sampling error has a bug in its clock or queue.
    confidence: high (analytic)
    scenario:
      cluster: {nodes: [{name: n, count: 2, gpus: 1}]}
      workload: {jobs: [{id: j, count: 100000, submitEvery: 40m, duration: 1h, pods: 1, gpusPerPod: 1}]}
      policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]
    runs:
      - steadyState:
          batches: 50
          standardErrors: 3
          utilisation: 0.75
          meanWaitHours: 1.2857
          shareWaiting: 0.6429
          arrivalsPerHour: 1.5

  - id: TR-01
    title: Local timestamps across the autumn clock change
    source: [alibaba/clusterdata#262, alibaba/clusterdata#91, gpustack/gpustack#3174, BEbillionaireUSD/Eadro#11]
    reasoning: >-
      01:50 before the change is 06:50 UTC, 01:10 after it is 07:10 UTC: 20 minutes. Naive subtraction gives -40 minutes; it must
      not be silently dropped or clamped.
    confidence: high
    notes:
      - 'The job ends at the second 01:10, after the change.'
    runs:
      - log:
          lines:
            - 'submit,start,end,gpus'
            - '2026-11-01T01:50,2026-11-01T01:50,2026-11-01T01:10,1'
          timezone: America/Chicago
          figures: {duration: 1200}
      - log:
          lines:
            - 'submit,start,end,gpus'
            - '2026-11-01T01:50,2026-11-01T01:50,2026-11-01T01:10,1'
          refusal: [negative duration -2400 s, --timezone]

  - id: TR-02
    title: Requeued jobs appear several times under one id
    source: [troycomi/reportseff#25, princeton-ddss/blackfish#487, desihub/desispec#2049]
    reasoning: >-
      Counting only the last row hides 57,768 of 66,348 GPU-s. Job ids are recycled, so the key must include the submit time.
    confidence: high
    notes:
      - 'The job has 4 attempts. The first row is another job with the same id, nine years earlier.'
    runs:
      - log:
          lines:
            - JobID|State|Submit|Start|End|AllocTRES
            - 7|COMPLETED|1516176000|1516176000|1516176060|gres/gpu=1
            - 7|REQUEUED|1800000000|1800000000|1800003882|gres/gpu=4
            - 7|REQUEUED|1800003882|1800003882|1800008338|gres/gpu=4
            - 7|REQUEUED|1800008338|1800008338|1800014442|gres/gpu=4
            - 7|COMPLETED|1800014442|1800014442|1800016587|gres/gpu=4
          figures: {jobs: 2, requeues: 3, occupiedGPUSeconds: 66348, usefulGPUSeconds: 8580}
      - log:
          # The last row alone, as a naive reader counts it.
          lines:
            - JobID|State|Submit|Start|End|AllocTRES
            - 7|COMPLETED|1800014442|1800014442|1800016587|gres/gpu=4
          figures: {occupiedGPUSeconds: 8580}

  - id: TR-04
    title: No submit time in the trace
    source: [alibaba/clusterdata#257, alibaba/clusterdata#259, alibaba/clusterdata#10]
    reasoning: >-
      The delay of the old scheduler is an output of that scheduler; arrival must not be back-filled from an hourly bucket without
      saying so.
    confidence: high (policy)
    notes:
      - >-
        The arrival time cannot be derived: the delay is a duration, and presence is hourly. This is a policy, and not
        model-derived.
    runs:
      - log:
          lines:
            - '{"duration": 600, "first_seen_hour": 12, "gpus": 1, "id": "j", "schedule_delay_sec": 300}'
          refusal: [cannot be derived, '--arrivals synthetic:']
      - log:
          lines:
            - '{"duration": 600, "first_seen_hour": 12, "gpus": 1, "id": "j", "schedule_delay_sec": 300}'
          arrivals: synthetic:poisson
          columns: {duration_seconds: duration}
          syntheticArrivals: true

  - id: TR-05
    title: 'Byte-identical reruns, and gates on virtual time only'
    source:
      - kubernetes-sigs/kueue#4851
      - kubernetes-sigs/kueue#2708
      - kubernetes-sigs/kueue#2775
      - kubernetes-sigs/kueue#8831
      - kubernetes-sigs/kueue#12840
      - kvcache-ai/AgentENV#262
      - accel-sim/accel-sim-framework#60
    reasoning: >-
      Real-time gates in the cited CI failed by 0.3 to 2 percent when the build machine was loaded or newer. Virtual-time results
      have no such noise, so the gate can be exact.
    confidence: high
    notes:
      - >-
        The case was conceived for a fast and a loaded machine, with 1 and 8 threads. The suite makes two runs in one process. It
        is not model-derived.
    scenario:
      cluster: {nodes: [{name: n1, gpus: 8}]}
      workload:
        jobs:
          - {id: X, duration: 1000s, pods: 1, gpusPerPod: 1}
          - {id: G, submit: 1s, duration: 600s, pods: 8, gpusPerPod: 1}
          - {id: s, count: 7, submit: 2s, duration: 500s, pods: 1, gpusPerPod: 1}
      queues: [{name: default, quota: {gpu: 8}}]
      policies: [{name: gang-topology, mode: unconstrained, placement: BestFit, strategy: StrictFIFO}]
    runs:
      - expect:
          # The gate makespan==2100 (StrictFIFO) passes on every machine.
          makespan: 2100
          repeatable: true
