# This dump is made up, and has only the fields that gangplan reads.
{apiVersion: v1, kind: Node, metadata: {name: gpu-0, labels: {kubernetes.io/hostname: gpu-0, kubernetes.io/os: linux}}, spec: {},
 status: {allocatable: {nvidia.com/gpu: 8, rdma/hca: 64, cpu: 96, memory: 1Ti, pods: 110}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: gpu-1, labels: {kubernetes.io/hostname: gpu-1, kubernetes.io/os: linux}}, spec: {},
 status: {allocatable: {nvidia.com/gpu: 8, rdma/hca: 64, cpu: 96, memory: 1Ti, pods: 110}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: gpu-2, labels: {kubernetes.io/hostname: gpu-2, kubernetes.io/os: linux}}, spec: {},
 status: {allocatable: {nvidia.com/gpu: 8, rdma/hca: 64, cpu: 96, memory: 1Ti, pods: 110}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: gpu-3, labels: {kubernetes.io/hostname: gpu-3, kubernetes.io/os: linux}}, spec: {},
 status: {allocatable: {nvidia.com/gpu: 8, rdma/hca: 64, cpu: 96, memory: 1Ti, pods: 110}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: gpu-4, labels: {kubernetes.io/hostname: gpu-4, kubernetes.io/os: linux}}, spec: {},
 status: {allocatable: {nvidia.com/gpu: 8, rdma/hca: 64, cpu: 96, memory: 1Ti, pods: 110}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: gpu-5, labels: {kubernetes.io/hostname: gpu-5, kubernetes.io/os: linux}}, spec: {},
 status: {allocatable: {nvidia.com/gpu: 8, rdma/hca: 64, cpu: 96, memory: 1Ti, pods: 110}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-000, namespace: "research", creationTimestamp: "2026-03-16T02:49:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-16T02:49:00Z", completionTime: "2026-03-16T10:44:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T10:44:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-000-0, namespace: "research", creationTimestamp: "2026-03-16T02:49:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-000, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T02:49:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T02:50:00Z", finishedAt: "2026-03-16T10:44:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-000, namespace: "research", creationTimestamp: "2026-03-16T02:49:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-000, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T02:49:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T02:50:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T10:44:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-001, namespace: "research", creationTimestamp: "2026-03-16T05:24:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-16T05:24:00Z", completionTime: "2026-03-16T13:53:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T13:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-001-0, namespace: "research", creationTimestamp: "2026-03-16T05:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-001, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T05:24:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T05:25:00Z", finishedAt: "2026-03-16T13:53:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-001, namespace: "research", creationTimestamp: "2026-03-16T05:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-001, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T05:24:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T05:25:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T13:53:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-002, namespace: "vision", creationTimestamp: "2026-03-16T07:42:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-16T07:42:00Z", completionTime: "2026-03-16T10:11:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T10:11:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-002-0, namespace: "vision", creationTimestamp: "2026-03-16T07:42:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-002, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T07:42:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T07:43:00Z", finishedAt: "2026-03-16T10:11:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-002-1, namespace: "vision", creationTimestamp: "2026-03-16T07:42:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-002, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T07:42:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T07:43:00Z", finishedAt: "2026-03-16T10:11:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-002, namespace: "vision", creationTimestamp: "2026-03-16T07:42:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-002, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T07:42:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T07:43:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T10:11:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-003, namespace: "research", creationTimestamp: "2026-03-16T08:46:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-16T08:46:00Z", completionTime: "2026-03-16T12:35:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T12:35:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-003-0, namespace: "research", creationTimestamp: "2026-03-16T08:46:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-003, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T08:46:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T08:47:00Z", finishedAt: "2026-03-16T12:35:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-003, namespace: "research", creationTimestamp: "2026-03-16T08:46:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-003, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T08:46:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T08:47:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T12:35:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-004, namespace: "pretrain", creationTimestamp: "2026-03-16T09:59:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-16T10:11:00Z", completionTime: "2026-03-16T13:11:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T13:11:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-004-0, namespace: "pretrain", creationTimestamp: "2026-03-16T10:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-004, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T10:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T10:12:00Z", finishedAt: "2026-03-16T13:11:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-004-1, namespace: "pretrain", creationTimestamp: "2026-03-16T10:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-004, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T10:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T10:12:00Z", finishedAt: "2026-03-16T13:11:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-004-2, namespace: "pretrain", creationTimestamp: "2026-03-16T10:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-004, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T10:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T10:12:00Z", finishedAt: "2026-03-16T13:11:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-004-3, namespace: "pretrain", creationTimestamp: "2026-03-16T10:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-004, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T10:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T10:12:00Z", finishedAt: "2026-03-16T13:11:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-004, namespace: "pretrain", creationTimestamp: "2026-03-16T09:59:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-004, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T10:11:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T10:12:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T13:11:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-005, namespace: "research", creationTimestamp: "2026-03-16T10:25:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-16T10:25:00Z", completionTime: "2026-03-16T13:26:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T13:26:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-005-0, namespace: "research", creationTimestamp: "2026-03-16T10:25:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-005, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T10:25:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T10:26:00Z", finishedAt: "2026-03-16T13:26:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-005, namespace: "research", creationTimestamp: "2026-03-16T10:25:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-005, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T10:25:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T10:26:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T13:26:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-006, namespace: "vision", creationTimestamp: "2026-03-16T11:12:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-16T13:11:00Z", completionTime: "2026-03-16T14:54:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T14:54:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-006-0, namespace: "vision", creationTimestamp: "2026-03-16T13:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-006, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T13:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T13:12:00Z", finishedAt: "2026-03-16T14:54:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-006-1, namespace: "vision", creationTimestamp: "2026-03-16T13:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-006, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T13:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T13:12:00Z", finishedAt: "2026-03-16T14:54:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-006, namespace: "vision", creationTimestamp: "2026-03-16T11:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-006, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T13:11:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T13:12:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T14:54:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-007, namespace: "research", creationTimestamp: "2026-03-16T12:11:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-16T12:11:00Z", completionTime: "2026-03-16T20:38:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T20:38:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-007-0, namespace: "research", creationTimestamp: "2026-03-16T12:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-007, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T12:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T12:12:00Z", finishedAt: "2026-03-16T20:38:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-007, namespace: "research", creationTimestamp: "2026-03-16T12:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-007, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T12:11:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T12:12:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T20:38:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-008, namespace: "research", creationTimestamp: "2026-03-16T12:40:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-16T12:40:00Z", completionTime: "2026-03-16T14:22:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T14:22:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-008-0, namespace: "research", creationTimestamp: "2026-03-16T12:40:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-008, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T12:40:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T12:41:00Z", finishedAt: "2026-03-16T14:22:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-008, namespace: "research", creationTimestamp: "2026-03-16T12:40:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-008, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T12:40:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T12:41:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T14:22:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-009, namespace: "research", creationTimestamp: "2026-03-16T14:57:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-16T14:57:00Z", completionTime: "2026-03-16T16:39:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T16:39:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-009-0, namespace: "research", creationTimestamp: "2026-03-16T14:57:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-009, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T14:57:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T14:58:00Z", finishedAt: "2026-03-16T16:39:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-009, namespace: "research", creationTimestamp: "2026-03-16T14:57:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-009, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T14:57:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T14:58:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T16:39:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-010, namespace: "research", creationTimestamp: "2026-03-16T15:20:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-16T15:20:00Z", completionTime: "2026-03-16T22:32:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T22:32:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-010-0, namespace: "research", creationTimestamp: "2026-03-16T15:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-010, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T15:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T15:21:00Z", finishedAt: "2026-03-16T22:32:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-010, namespace: "research", creationTimestamp: "2026-03-16T15:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-010, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T15:20:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T15:21:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T22:32:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-011, namespace: "vision", creationTimestamp: "2026-03-16T16:16:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-16T16:16:00Z", completionTime: "2026-03-16T18:20:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T18:20:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-011-0, namespace: "vision", creationTimestamp: "2026-03-16T16:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-011, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T16:16:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T16:17:00Z", finishedAt: "2026-03-16T18:20:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-011-1, namespace: "vision", creationTimestamp: "2026-03-16T16:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-011, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T16:16:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T16:17:00Z", finishedAt: "2026-03-16T18:20:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-011, namespace: "vision", creationTimestamp: "2026-03-16T16:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-011, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T16:16:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T16:17:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T18:20:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-012, namespace: "research", creationTimestamp: "2026-03-16T17:15:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-16T17:15:00Z", completionTime: "2026-03-16T19:47:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T19:47:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-012-0, namespace: "research", creationTimestamp: "2026-03-16T17:15:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-012, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T17:15:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T17:16:00Z", finishedAt: "2026-03-16T19:47:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-012, namespace: "research", creationTimestamp: "2026-03-16T17:15:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-012, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T17:15:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T17:16:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T19:47:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-013, namespace: "pretrain", creationTimestamp: "2026-03-16T17:49:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-16T18:20:00Z", completionTime: "2026-03-16T23:45:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-16T23:45:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-013-0, namespace: "pretrain", creationTimestamp: "2026-03-16T18:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-013, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T18:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T18:21:00Z", finishedAt: "2026-03-16T23:45:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-013-1, namespace: "pretrain", creationTimestamp: "2026-03-16T18:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-013, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T18:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T18:21:00Z", finishedAt: "2026-03-16T23:45:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-013-2, namespace: "pretrain", creationTimestamp: "2026-03-16T18:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-013, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T18:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T18:21:00Z", finishedAt: "2026-03-16T23:45:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-013-3, namespace: "pretrain", creationTimestamp: "2026-03-16T18:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-013, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T18:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T18:21:00Z", finishedAt: "2026-03-16T23:45:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-013, namespace: "pretrain", creationTimestamp: "2026-03-16T17:49:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-013, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T18:20:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T18:21:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-16T23:45:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-014, namespace: "research", creationTimestamp: "2026-03-16T19:28:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-16T19:28:00Z", completionTime: "2026-03-17T00:05:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T00:05:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-014-0, namespace: "research", creationTimestamp: "2026-03-16T19:28:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-014, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T19:28:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T19:29:00Z", finishedAt: "2026-03-17T00:05:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-014, namespace: "research", creationTimestamp: "2026-03-16T19:28:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-014, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T19:28:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T19:29:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T00:05:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-015, namespace: "vision", creationTimestamp: "2026-03-16T21:11:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-16T23:45:00Z", completionTime: "2026-03-17T01:26:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T01:26:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-015-0, namespace: "vision", creationTimestamp: "2026-03-16T23:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-015, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T23:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T23:46:00Z", finishedAt: "2026-03-17T01:26:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-015-1, namespace: "vision", creationTimestamp: "2026-03-16T23:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-015, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T23:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T23:46:00Z", finishedAt: "2026-03-17T01:26:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-015, namespace: "vision", creationTimestamp: "2026-03-16T21:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-015, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T23:45:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T23:46:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T01:26:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-016, namespace: "research", creationTimestamp: "2026-03-16T23:40:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-16T23:40:00Z", completionTime: "2026-03-17T07:07:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T07:07:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-016-0, namespace: "research", creationTimestamp: "2026-03-16T23:40:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-016, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-16T23:40:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-16T23:41:00Z", finishedAt: "2026-03-17T07:07:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-016, namespace: "research", creationTimestamp: "2026-03-16T23:40:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-016, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-16T23:40:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-16T23:41:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T07:07:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-017, namespace: "research", creationTimestamp: "2026-03-17T01:12:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-17T01:12:00Z", completionTime: "2026-03-17T03:50:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T03:50:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-017-0, namespace: "research", creationTimestamp: "2026-03-17T01:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-017, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T01:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T01:13:00Z", finishedAt: "2026-03-17T03:50:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-017, namespace: "research", creationTimestamp: "2026-03-17T01:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-017, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T01:12:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T01:13:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T03:50:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-018, namespace: "research", creationTimestamp: "2026-03-17T01:17:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-17T01:17:00Z", completionTime: "2026-03-17T04:38:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T04:38:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-018-0, namespace: "research", creationTimestamp: "2026-03-17T01:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-018, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T01:17:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T01:18:00Z", finishedAt: "2026-03-17T04:38:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-018, namespace: "research", creationTimestamp: "2026-03-17T01:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-018, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T01:17:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T01:18:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T04:38:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-019, namespace: "research", creationTimestamp: "2026-03-17T02:52:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-17T02:52:00Z", completionTime: "2026-03-17T10:15:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T10:15:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-019-0, namespace: "research", creationTimestamp: "2026-03-17T02:52:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-019, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T02:52:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T02:53:00Z", finishedAt: "2026-03-17T10:15:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-019, namespace: "research", creationTimestamp: "2026-03-17T02:52:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-019, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T02:52:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T02:53:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T10:15:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-020, namespace: "vision", creationTimestamp: "2026-03-17T04:26:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-17T04:26:00Z", completionTime: "2026-03-17T08:35:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T08:35:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-020-0, namespace: "vision", creationTimestamp: "2026-03-17T04:26:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-020, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T04:26:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T04:27:00Z", finishedAt: "2026-03-17T08:35:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-020-1, namespace: "vision", creationTimestamp: "2026-03-17T04:26:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-020, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T04:26:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T04:27:00Z", finishedAt: "2026-03-17T08:35:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-020, namespace: "vision", creationTimestamp: "2026-03-17T04:26:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-020, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T04:26:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T04:27:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T08:35:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-021, namespace: "research", creationTimestamp: "2026-03-17T07:07:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-17T07:07:00Z", completionTime: "2026-03-17T08:14:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T08:14:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-021-0, namespace: "research", creationTimestamp: "2026-03-17T07:07:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-021, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T07:07:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T07:08:00Z", finishedAt: "2026-03-17T08:14:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-021, namespace: "research", creationTimestamp: "2026-03-17T07:07:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-021, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T07:07:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T07:08:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T08:14:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-022, namespace: "pretrain", creationTimestamp: "2026-03-17T08:48:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-17T08:48:00Z", completionTime: "2026-03-17T16:30:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T16:30:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-022-0, namespace: "pretrain", creationTimestamp: "2026-03-17T08:48:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-022, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T08:48:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T08:49:00Z", finishedAt: "2026-03-17T16:30:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-022-1, namespace: "pretrain", creationTimestamp: "2026-03-17T08:48:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-022, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T08:48:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T08:49:00Z", finishedAt: "2026-03-17T16:30:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-022-2, namespace: "pretrain", creationTimestamp: "2026-03-17T08:48:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-022, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T08:48:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T08:49:00Z", finishedAt: "2026-03-17T16:30:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-022-3, namespace: "pretrain", creationTimestamp: "2026-03-17T08:48:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-022, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T08:48:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T08:49:00Z", finishedAt: "2026-03-17T16:30:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-022, namespace: "pretrain", creationTimestamp: "2026-03-17T08:48:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-022, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T08:48:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T08:49:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T16:30:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-023, namespace: "research", creationTimestamp: "2026-03-17T09:06:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-17T09:06:00Z", completionTime: "2026-03-17T16:36:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T16:36:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-023-0, namespace: "research", creationTimestamp: "2026-03-17T09:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-023, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T09:06:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T09:07:00Z", finishedAt: "2026-03-17T16:36:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-023, namespace: "research", creationTimestamp: "2026-03-17T09:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-023, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T09:06:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T09:07:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T16:36:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-024, namespace: "vision", creationTimestamp: "2026-03-17T10:37:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-17T16:30:00Z", completionTime: "2026-03-17T19:54:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T19:54:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-024-0, namespace: "vision", creationTimestamp: "2026-03-17T16:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-024, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T16:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T16:31:00Z", finishedAt: "2026-03-17T19:54:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-024-1, namespace: "vision", creationTimestamp: "2026-03-17T16:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-024, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T16:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T16:31:00Z", finishedAt: "2026-03-17T19:54:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-024, namespace: "vision", creationTimestamp: "2026-03-17T10:37:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-024, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T16:30:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T16:31:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T19:54:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-025, namespace: "research", creationTimestamp: "2026-03-17T13:11:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-17T13:11:00Z", completionTime: "2026-03-17T15:35:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T15:35:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-025-0, namespace: "research", creationTimestamp: "2026-03-17T13:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-025, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T13:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T13:12:00Z", finishedAt: "2026-03-17T15:35:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-025, namespace: "research", creationTimestamp: "2026-03-17T13:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-025, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T13:11:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T13:12:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T15:35:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-026, namespace: "research", creationTimestamp: "2026-03-17T15:12:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-17T15:12:00Z", completionTime: "2026-03-17T17:26:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T17:26:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-026-0, namespace: "research", creationTimestamp: "2026-03-17T15:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-026, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T15:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T15:13:00Z", finishedAt: "2026-03-17T17:26:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-026, namespace: "research", creationTimestamp: "2026-03-17T15:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-026, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T15:12:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T15:13:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T17:26:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-027, namespace: "research", creationTimestamp: "2026-03-17T15:53:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-17T15:53:00Z", completionTime: "2026-03-17T21:53:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T21:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-027-0, namespace: "research", creationTimestamp: "2026-03-17T15:53:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-027, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T15:53:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T15:54:00Z", finishedAt: "2026-03-17T21:53:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-027, namespace: "research", creationTimestamp: "2026-03-17T15:53:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-027, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T15:53:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T15:54:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T21:53:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-028, namespace: "research", creationTimestamp: "2026-03-17T16:40:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-17T16:40:00Z", completionTime: "2026-03-17T19:15:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T19:15:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-028-0, namespace: "research", creationTimestamp: "2026-03-17T16:40:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-028, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T16:40:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T16:41:00Z", finishedAt: "2026-03-17T19:15:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-028, namespace: "research", creationTimestamp: "2026-03-17T16:40:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-028, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T16:40:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T16:41:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T19:15:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-029, namespace: "vision", creationTimestamp: "2026-03-17T19:17:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-17T19:17:00Z", completionTime: "2026-03-17T20:30:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T20:30:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-029-0, namespace: "vision", creationTimestamp: "2026-03-17T19:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-029, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T19:17:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T19:18:00Z", finishedAt: "2026-03-17T20:30:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-029-1, namespace: "vision", creationTimestamp: "2026-03-17T19:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-029, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T19:17:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T19:18:00Z", finishedAt: "2026-03-17T20:30:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-029, namespace: "vision", creationTimestamp: "2026-03-17T19:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-029, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T19:17:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T19:18:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T20:30:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-030, namespace: "research", creationTimestamp: "2026-03-17T19:43:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-17T19:43:00Z", completionTime: "2026-03-17T23:19:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-17T23:19:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-030-0, namespace: "research", creationTimestamp: "2026-03-17T19:43:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-030, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T19:43:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T19:44:00Z", finishedAt: "2026-03-17T23:19:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-030, namespace: "research", creationTimestamp: "2026-03-17T19:43:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-030, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T19:43:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T19:44:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-17T23:19:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-031, namespace: "pretrain", creationTimestamp: "2026-03-17T20:09:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-17T20:30:00Z", completionTime: "2026-03-18T02:16:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T02:16:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-031-0, namespace: "pretrain", creationTimestamp: "2026-03-17T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-031, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T20:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T20:31:00Z", finishedAt: "2026-03-18T02:16:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-031-1, namespace: "pretrain", creationTimestamp: "2026-03-17T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-031, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T20:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T20:31:00Z", finishedAt: "2026-03-18T02:16:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-031-2, namespace: "pretrain", creationTimestamp: "2026-03-17T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-031, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T20:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T20:31:00Z", finishedAt: "2026-03-18T02:16:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-031-3, namespace: "pretrain", creationTimestamp: "2026-03-17T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-031, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T20:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T20:31:00Z", finishedAt: "2026-03-18T02:16:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-031, namespace: "pretrain", creationTimestamp: "2026-03-17T20:09:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-031, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T20:30:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T20:31:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T02:16:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-032, namespace: "research", creationTimestamp: "2026-03-17T21:46:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-17T21:46:00Z", completionTime: "2026-03-18T03:59:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T03:59:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-032-0, namespace: "research", creationTimestamp: "2026-03-17T21:46:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-032, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-17T21:46:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-17T21:47:00Z", finishedAt: "2026-03-18T03:59:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-032, namespace: "research", creationTimestamp: "2026-03-17T21:46:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-032, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-17T21:46:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-17T21:47:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T03:59:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-033, namespace: "vision", creationTimestamp: "2026-03-17T23:39:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-18T02:16:00Z", completionTime: "2026-03-18T07:57:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T07:57:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-033-0, namespace: "vision", creationTimestamp: "2026-03-18T02:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-033, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T02:16:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T02:17:00Z", finishedAt: "2026-03-18T07:57:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-033-1, namespace: "vision", creationTimestamp: "2026-03-18T02:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-033, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T02:16:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T02:17:00Z", finishedAt: "2026-03-18T07:57:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-033, namespace: "vision", creationTimestamp: "2026-03-17T23:39:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-033, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T02:16:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T02:17:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T07:57:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-034, namespace: "research", creationTimestamp: "2026-03-18T02:16:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-18T02:16:00Z", completionTime: "2026-03-18T09:30:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T09:30:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-034-0, namespace: "research", creationTimestamp: "2026-03-18T02:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-034, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T02:16:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T02:17:00Z", finishedAt: "2026-03-18T09:30:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-034, namespace: "research", creationTimestamp: "2026-03-18T02:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-034, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T02:16:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T02:17:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T09:30:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-035, namespace: "research", creationTimestamp: "2026-03-18T05:00:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-18T05:00:00Z", completionTime: "2026-03-18T09:45:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T09:45:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-035-0, namespace: "research", creationTimestamp: "2026-03-18T05:00:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-035, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T05:00:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T05:01:00Z", finishedAt: "2026-03-18T09:45:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-035, namespace: "research", creationTimestamp: "2026-03-18T05:00:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-035, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T05:00:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T05:01:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T09:45:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-036, namespace: "research", creationTimestamp: "2026-03-18T05:15:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-18T05:15:00Z", completionTime: "2026-03-18T07:17:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T07:17:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-036-0, namespace: "research", creationTimestamp: "2026-03-18T05:15:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-036, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T05:15:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T05:16:00Z", finishedAt: "2026-03-18T07:17:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-036, namespace: "research", creationTimestamp: "2026-03-18T05:15:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-036, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T05:15:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T05:16:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T07:17:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-037, namespace: "research", creationTimestamp: "2026-03-18T05:32:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-18T05:32:00Z", completionTime: "2026-03-18T11:04:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T11:04:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-037-0, namespace: "research", creationTimestamp: "2026-03-18T05:32:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-037, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T05:32:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T05:33:00Z", finishedAt: "2026-03-18T11:04:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-037, namespace: "research", creationTimestamp: "2026-03-18T05:32:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-037, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T05:32:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T05:33:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T11:04:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-038, namespace: "vision", creationTimestamp: "2026-03-18T08:12:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-18T08:12:00Z", completionTime: "2026-03-18T09:31:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T09:31:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-038-0, namespace: "vision", creationTimestamp: "2026-03-18T08:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-038, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T08:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T08:13:00Z", finishedAt: "2026-03-18T09:31:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-038-1, namespace: "vision", creationTimestamp: "2026-03-18T08:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-038, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T08:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T08:13:00Z", finishedAt: "2026-03-18T09:31:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-038, namespace: "vision", creationTimestamp: "2026-03-18T08:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-038, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T08:12:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T08:13:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T09:31:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-039, namespace: "research", creationTimestamp: "2026-03-18T08:20:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-18T08:20:00Z", completionTime: "2026-03-18T09:26:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T09:26:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-039-0, namespace: "research", creationTimestamp: "2026-03-18T08:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-039, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T08:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T08:21:00Z", finishedAt: "2026-03-18T09:26:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-039, namespace: "research", creationTimestamp: "2026-03-18T08:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-039, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T08:20:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T08:21:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T09:26:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-040, namespace: "pretrain", creationTimestamp: "2026-03-18T08:53:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-18T09:31:00Z", completionTime: "2026-03-18T16:13:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T16:13:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-040-0, namespace: "pretrain", creationTimestamp: "2026-03-18T09:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-040, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T09:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T09:32:00Z", finishedAt: "2026-03-18T16:13:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-040-1, namespace: "pretrain", creationTimestamp: "2026-03-18T09:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-040, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T09:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T09:32:00Z", finishedAt: "2026-03-18T16:13:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-040-2, namespace: "pretrain", creationTimestamp: "2026-03-18T09:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-040, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T09:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T09:32:00Z", finishedAt: "2026-03-18T16:13:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-040-3, namespace: "pretrain", creationTimestamp: "2026-03-18T09:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-040, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T09:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T09:32:00Z", finishedAt: "2026-03-18T16:13:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-040, namespace: "pretrain", creationTimestamp: "2026-03-18T08:53:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-040, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T09:31:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T09:32:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T16:13:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-041, namespace: "research", creationTimestamp: "2026-03-18T09:14:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-18T09:14:00Z", completionTime: "2026-03-18T17:01:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T17:01:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-041-0, namespace: "research", creationTimestamp: "2026-03-18T09:14:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-041, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T09:14:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T09:15:00Z", finishedAt: "2026-03-18T17:01:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-041, namespace: "research", creationTimestamp: "2026-03-18T09:14:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-041, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T09:14:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T09:15:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T17:01:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-042, namespace: "vision", creationTimestamp: "2026-03-18T11:10:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-18T16:13:00Z", completionTime: "2026-03-18T21:04:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T21:04:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-042-0, namespace: "vision", creationTimestamp: "2026-03-18T16:13:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-042, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T16:13:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T16:14:00Z", finishedAt: "2026-03-18T21:04:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-042-1, namespace: "vision", creationTimestamp: "2026-03-18T16:13:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-042, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T16:13:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T16:14:00Z", finishedAt: "2026-03-18T21:04:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-042, namespace: "vision", creationTimestamp: "2026-03-18T11:10:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-042, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T16:13:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T16:14:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T21:04:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-043, namespace: "research", creationTimestamp: "2026-03-18T11:58:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-18T11:58:00Z", completionTime: "2026-03-18T14:29:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T14:29:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-043-0, namespace: "research", creationTimestamp: "2026-03-18T11:58:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-043, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T11:58:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T11:59:00Z", finishedAt: "2026-03-18T14:29:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-043, namespace: "research", creationTimestamp: "2026-03-18T11:58:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-043, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T11:58:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T11:59:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T14:29:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-044, namespace: "research", creationTimestamp: "2026-03-18T12:39:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-18T12:39:00Z", completionTime: "2026-03-18T16:25:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T16:25:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-044-0, namespace: "research", creationTimestamp: "2026-03-18T12:39:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-044, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T12:39:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T12:40:00Z", finishedAt: "2026-03-18T16:25:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-044, namespace: "research", creationTimestamp: "2026-03-18T12:39:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-044, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T12:39:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T12:40:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T16:25:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-045, namespace: "research", creationTimestamp: "2026-03-18T13:29:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-18T13:29:00Z", completionTime: "2026-03-18T20:53:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T20:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-045-0, namespace: "research", creationTimestamp: "2026-03-18T13:29:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-045, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T13:29:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T13:30:00Z", finishedAt: "2026-03-18T20:53:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-045, namespace: "research", creationTimestamp: "2026-03-18T13:29:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-045, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T13:29:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T13:30:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T20:53:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-046, namespace: "research", creationTimestamp: "2026-03-18T15:06:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-18T15:06:00Z", completionTime: "2026-03-18T21:09:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T21:09:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-046-0, namespace: "research", creationTimestamp: "2026-03-18T15:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-046, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T15:06:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T15:07:00Z", finishedAt: "2026-03-18T21:09:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-046, namespace: "research", creationTimestamp: "2026-03-18T15:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-046, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T15:06:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T15:07:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T21:09:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-047, namespace: "vision", creationTimestamp: "2026-03-18T16:46:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-18T16:46:00Z", completionTime: "2026-03-18T19:18:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-18T19:18:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-047-0, namespace: "vision", creationTimestamp: "2026-03-18T16:46:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-047, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T16:46:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T16:47:00Z", finishedAt: "2026-03-18T19:18:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-047-1, namespace: "vision", creationTimestamp: "2026-03-18T16:46:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-047, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T16:46:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T16:47:00Z", finishedAt: "2026-03-18T19:18:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-047, namespace: "vision", creationTimestamp: "2026-03-18T16:46:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-047, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T16:46:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T16:47:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-18T19:18:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-048, namespace: "research", creationTimestamp: "2026-03-18T19:35:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-18T19:35:00Z", completionTime: "2026-03-19T02:05:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T02:05:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-048-0, namespace: "research", creationTimestamp: "2026-03-18T19:35:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-048, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T19:35:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T19:36:00Z", finishedAt: "2026-03-19T02:05:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-048, namespace: "research", creationTimestamp: "2026-03-18T19:35:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-048, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T19:35:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T19:36:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T02:05:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-049, namespace: "pretrain", creationTimestamp: "2026-03-18T20:09:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-18T21:04:00Z", completionTime: "2026-03-19T01:03:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T01:03:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-049-0, namespace: "pretrain", creationTimestamp: "2026-03-18T21:04:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-049, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T21:04:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T21:05:00Z", finishedAt: "2026-03-19T01:03:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-049-1, namespace: "pretrain", creationTimestamp: "2026-03-18T21:04:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-049, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T21:04:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T21:05:00Z", finishedAt: "2026-03-19T01:03:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-049-2, namespace: "pretrain", creationTimestamp: "2026-03-18T21:04:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-049, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T21:04:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T21:05:00Z", finishedAt: "2026-03-19T01:03:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-049-3, namespace: "pretrain", creationTimestamp: "2026-03-18T21:04:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-049, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T21:04:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T21:05:00Z", finishedAt: "2026-03-19T01:03:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-049, namespace: "pretrain", creationTimestamp: "2026-03-18T20:09:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-049, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T21:04:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T21:05:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T01:03:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-050, namespace: "research", creationTimestamp: "2026-03-18T21:37:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-18T21:37:00Z", completionTime: "2026-03-19T00:05:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T00:05:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-050-0, namespace: "research", creationTimestamp: "2026-03-18T21:37:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-050, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-18T21:37:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-18T21:38:00Z", finishedAt: "2026-03-19T00:05:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-050, namespace: "research", creationTimestamp: "2026-03-18T21:37:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-050, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-18T21:37:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-18T21:38:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T00:05:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-051, namespace: "vision", creationTimestamp: "2026-03-18T23:52:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-19T01:03:00Z", completionTime: "2026-03-19T06:58:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T06:58:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-051-0, namespace: "vision", creationTimestamp: "2026-03-19T01:03:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-051, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T01:03:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T01:04:00Z", finishedAt: "2026-03-19T06:58:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-051-1, namespace: "vision", creationTimestamp: "2026-03-19T01:03:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-051, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T01:03:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T01:04:00Z", finishedAt: "2026-03-19T06:58:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-051, namespace: "vision", creationTimestamp: "2026-03-18T23:52:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-051, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T01:03:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T01:04:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T06:58:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-052, namespace: "research", creationTimestamp: "2026-03-19T01:02:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-19T01:02:00Z", completionTime: "2026-03-19T04:11:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T04:11:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-052-0, namespace: "research", creationTimestamp: "2026-03-19T01:02:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-052, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T01:02:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T01:03:00Z", finishedAt: "2026-03-19T04:11:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-052, namespace: "research", creationTimestamp: "2026-03-19T01:02:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-052, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T01:02:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T01:03:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T04:11:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-053, namespace: "research", creationTimestamp: "2026-03-19T02:05:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-19T02:05:00Z", completionTime: "2026-03-19T04:28:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T04:28:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-053-0, namespace: "research", creationTimestamp: "2026-03-19T02:05:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-053, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T02:05:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T02:06:00Z", finishedAt: "2026-03-19T04:28:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-053, namespace: "research", creationTimestamp: "2026-03-19T02:05:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-053, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T02:05:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T02:06:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T04:28:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-054, namespace: "research", creationTimestamp: "2026-03-19T02:09:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-19T02:09:00Z", completionTime: "2026-03-19T03:37:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T03:37:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-054-0, namespace: "research", creationTimestamp: "2026-03-19T02:09:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-054, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T02:09:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T02:10:00Z", finishedAt: "2026-03-19T03:37:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-054, namespace: "research", creationTimestamp: "2026-03-19T02:09:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-054, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T02:09:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T02:10:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T03:37:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-055, namespace: "research", creationTimestamp: "2026-03-19T03:26:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-19T03:26:00Z", completionTime: "2026-03-19T08:17:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T08:17:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-055-0, namespace: "research", creationTimestamp: "2026-03-19T03:26:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-055, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T03:26:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T03:27:00Z", finishedAt: "2026-03-19T08:17:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-055, namespace: "research", creationTimestamp: "2026-03-19T03:26:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-055, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T03:26:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T03:27:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T08:17:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-056, namespace: "vision", creationTimestamp: "2026-03-19T04:56:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-19T04:56:00Z", completionTime: "2026-03-19T07:32:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T07:32:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-056-0, namespace: "vision", creationTimestamp: "2026-03-19T04:56:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-056, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T04:56:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T04:57:00Z", finishedAt: "2026-03-19T07:32:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-056-1, namespace: "vision", creationTimestamp: "2026-03-19T04:56:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-056, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T04:56:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T04:57:00Z", finishedAt: "2026-03-19T07:32:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-056, namespace: "vision", creationTimestamp: "2026-03-19T04:56:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-056, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T04:56:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T04:57:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T07:32:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-057, namespace: "research", creationTimestamp: "2026-03-19T07:22:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-19T07:22:00Z", completionTime: "2026-03-19T10:14:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T10:14:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-057-0, namespace: "research", creationTimestamp: "2026-03-19T07:22:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-057, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T07:22:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T07:23:00Z", finishedAt: "2026-03-19T10:14:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-057, namespace: "research", creationTimestamp: "2026-03-19T07:22:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-057, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T07:22:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T07:23:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T10:14:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-058, namespace: "pretrain", creationTimestamp: "2026-03-19T08:34:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-19T08:34:00Z", completionTime: "2026-03-19T11:16:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T11:16:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-058-0, namespace: "pretrain", creationTimestamp: "2026-03-19T08:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-058, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T08:34:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T08:35:00Z", finishedAt: "2026-03-19T11:16:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-058-1, namespace: "pretrain", creationTimestamp: "2026-03-19T08:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-058, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T08:34:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T08:35:00Z", finishedAt: "2026-03-19T11:16:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-058-2, namespace: "pretrain", creationTimestamp: "2026-03-19T08:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-058, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T08:34:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T08:35:00Z", finishedAt: "2026-03-19T11:16:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-058-3, namespace: "pretrain", creationTimestamp: "2026-03-19T08:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-058, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T08:34:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T08:35:00Z", finishedAt: "2026-03-19T11:16:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-058, namespace: "pretrain", creationTimestamp: "2026-03-19T08:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-058, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T08:34:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T08:35:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T11:16:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-059, namespace: "research", creationTimestamp: "2026-03-19T10:02:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-19T10:02:00Z", completionTime: "2026-03-19T13:55:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T13:55:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-059-0, namespace: "research", creationTimestamp: "2026-03-19T10:02:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-059, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T10:02:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T10:03:00Z", finishedAt: "2026-03-19T13:55:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-059, namespace: "research", creationTimestamp: "2026-03-19T10:02:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-059, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T10:02:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T10:03:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T13:55:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-060, namespace: "vision", creationTimestamp: "2026-03-19T12:47:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-19T12:47:00Z", completionTime: "2026-03-19T13:53:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T13:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-060-0, namespace: "vision", creationTimestamp: "2026-03-19T12:47:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-060, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T12:47:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T12:48:00Z", finishedAt: "2026-03-19T13:53:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-060-1, namespace: "vision", creationTimestamp: "2026-03-19T12:47:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-060, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T12:47:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T12:48:00Z", finishedAt: "2026-03-19T13:53:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-060, namespace: "vision", creationTimestamp: "2026-03-19T12:47:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-060, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T12:47:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T12:48:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T13:53:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-061, namespace: "research", creationTimestamp: "2026-03-19T15:07:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-19T15:07:00Z", completionTime: "2026-03-19T22:32:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T22:32:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-061-0, namespace: "research", creationTimestamp: "2026-03-19T15:07:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-061, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T15:07:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T15:08:00Z", finishedAt: "2026-03-19T22:32:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-061, namespace: "research", creationTimestamp: "2026-03-19T15:07:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-061, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T15:07:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T15:08:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T22:32:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-062, namespace: "research", creationTimestamp: "2026-03-19T15:36:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-19T15:36:00Z", completionTime: "2026-03-19T18:57:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T18:57:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-062-0, namespace: "research", creationTimestamp: "2026-03-19T15:36:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-062, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T15:36:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T15:37:00Z", finishedAt: "2026-03-19T18:57:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-062, namespace: "research", creationTimestamp: "2026-03-19T15:36:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-062, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T15:36:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T15:37:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T18:57:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-063, namespace: "research", creationTimestamp: "2026-03-19T17:21:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-19T17:21:00Z", completionTime: "2026-03-19T18:24:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-19T18:24:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-063-0, namespace: "research", creationTimestamp: "2026-03-19T17:21:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-063, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T17:21:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T17:22:00Z", finishedAt: "2026-03-19T18:24:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-063, namespace: "research", creationTimestamp: "2026-03-19T17:21:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-063, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T17:21:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T17:22:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-19T18:24:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-064, namespace: "research", creationTimestamp: "2026-03-19T19:22:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-19T19:22:00Z", completionTime: "2026-03-20T03:00:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T03:00:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-064-0, namespace: "research", creationTimestamp: "2026-03-19T19:22:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-064, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T19:22:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T19:23:00Z", finishedAt: "2026-03-20T03:00:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-064, namespace: "research", creationTimestamp: "2026-03-19T19:22:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-064, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T19:22:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T19:23:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T03:00:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-065, namespace: "vision", creationTimestamp: "2026-03-19T21:32:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-19T21:32:00Z", completionTime: "2026-03-20T00:18:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T00:18:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-065-0, namespace: "vision", creationTimestamp: "2026-03-19T21:32:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-065, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T21:32:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T21:33:00Z", finishedAt: "2026-03-20T00:18:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-065-1, namespace: "vision", creationTimestamp: "2026-03-19T21:32:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-065, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T21:32:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T21:33:00Z", finishedAt: "2026-03-20T00:18:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-065, namespace: "vision", creationTimestamp: "2026-03-19T21:32:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-065, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T21:32:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T21:33:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T00:18:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-066, namespace: "research", creationTimestamp: "2026-03-19T23:30:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-19T23:30:00Z", completionTime: "2026-03-20T04:14:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T04:14:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-066-0, namespace: "research", creationTimestamp: "2026-03-19T23:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-066, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-19T23:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-19T23:31:00Z", finishedAt: "2026-03-20T04:14:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-066, namespace: "research", creationTimestamp: "2026-03-19T23:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-066, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-19T23:30:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-19T23:31:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T04:14:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-067, namespace: "pretrain", creationTimestamp: "2026-03-20T00:09:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-20T00:18:00Z", completionTime: "2026-03-20T07:16:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T07:16:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-067-0, namespace: "pretrain", creationTimestamp: "2026-03-20T00:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-067, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T00:18:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T00:19:00Z", finishedAt: "2026-03-20T07:16:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-067-1, namespace: "pretrain", creationTimestamp: "2026-03-20T00:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-067, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T00:18:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T00:19:00Z", finishedAt: "2026-03-20T07:16:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-067-2, namespace: "pretrain", creationTimestamp: "2026-03-20T00:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-067, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T00:18:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T00:19:00Z", finishedAt: "2026-03-20T07:16:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-067-3, namespace: "pretrain", creationTimestamp: "2026-03-20T00:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-067, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T00:18:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T00:19:00Z", finishedAt: "2026-03-20T07:16:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-067, namespace: "pretrain", creationTimestamp: "2026-03-20T00:09:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-067, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T00:18:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T00:19:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T07:16:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-068, namespace: "research", creationTimestamp: "2026-03-20T02:29:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-20T02:29:00Z", completionTime: "2026-03-20T03:31:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T03:31:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-068-0, namespace: "research", creationTimestamp: "2026-03-20T02:29:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-068, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T02:29:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T02:30:00Z", finishedAt: "2026-03-20T03:31:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-068, namespace: "research", creationTimestamp: "2026-03-20T02:29:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-068, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T02:29:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T02:30:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T03:31:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-069, namespace: "vision", creationTimestamp: "2026-03-20T04:24:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-20T04:24:00Z", completionTime: "2026-03-20T08:19:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T08:19:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-069-0, namespace: "vision", creationTimestamp: "2026-03-20T04:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-069, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T04:24:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T04:25:00Z", finishedAt: "2026-03-20T08:19:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-069-1, namespace: "vision", creationTimestamp: "2026-03-20T04:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-069, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T04:24:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T04:25:00Z", finishedAt: "2026-03-20T08:19:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-069, namespace: "vision", creationTimestamp: "2026-03-20T04:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-069, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T04:24:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T04:25:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T08:19:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-070, namespace: "research", creationTimestamp: "2026-03-20T06:22:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-20T07:16:00Z", completionTime: "2026-03-20T10:33:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T10:33:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-070-0, namespace: "research", creationTimestamp: "2026-03-20T07:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-070, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T07:16:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T07:17:00Z", finishedAt: "2026-03-20T10:33:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-070, namespace: "research", creationTimestamp: "2026-03-20T06:22:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-070, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T07:16:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T07:17:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T10:33:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-071, namespace: "research", creationTimestamp: "2026-03-20T07:16:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-20T07:16:00Z", completionTime: "2026-03-20T10:46:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T10:46:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-071-0, namespace: "research", creationTimestamp: "2026-03-20T07:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-071, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T07:16:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T07:17:00Z", finishedAt: "2026-03-20T10:46:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-071, namespace: "research", creationTimestamp: "2026-03-20T07:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-071, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T07:16:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T07:17:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T10:46:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-072, namespace: "research", creationTimestamp: "2026-03-20T07:41:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-20T07:41:00Z", completionTime: "2026-03-20T11:44:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T11:44:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-072-0, namespace: "research", creationTimestamp: "2026-03-20T07:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-072, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T07:41:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T07:42:00Z", finishedAt: "2026-03-20T11:44:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-072, namespace: "research", creationTimestamp: "2026-03-20T07:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-072, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T07:41:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T07:42:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T11:44:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-073, namespace: "research", creationTimestamp: "2026-03-20T08:45:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-20T08:45:00Z", completionTime: "2026-03-20T10:25:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T10:25:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-073-0, namespace: "research", creationTimestamp: "2026-03-20T08:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-073, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T08:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T08:46:00Z", finishedAt: "2026-03-20T10:25:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-073, namespace: "research", creationTimestamp: "2026-03-20T08:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-073, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T08:45:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T08:46:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T10:25:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-074, namespace: "vision", creationTimestamp: "2026-03-20T11:19:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-20T11:19:00Z", completionTime: "2026-03-20T15:53:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T15:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-074-0, namespace: "vision", creationTimestamp: "2026-03-20T11:19:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-074, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T11:19:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T11:20:00Z", finishedAt: "2026-03-20T15:53:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-074-1, namespace: "vision", creationTimestamp: "2026-03-20T11:19:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-074, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T11:19:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T11:20:00Z", finishedAt: "2026-03-20T15:53:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-074, namespace: "vision", creationTimestamp: "2026-03-20T11:19:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-074, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T11:19:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T11:20:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T15:53:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-075, namespace: "research", creationTimestamp: "2026-03-20T14:02:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-20T14:02:00Z", completionTime: "2026-03-20T17:37:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T17:37:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-075-0, namespace: "research", creationTimestamp: "2026-03-20T14:02:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-075, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T14:02:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T14:03:00Z", finishedAt: "2026-03-20T17:37:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-075, namespace: "research", creationTimestamp: "2026-03-20T14:02:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-075, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T14:02:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T14:03:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T17:37:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-076, namespace: "pretrain", creationTimestamp: "2026-03-20T16:06:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-20T16:06:00Z", completionTime: "2026-03-20T19:37:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T19:37:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-076-0, namespace: "pretrain", creationTimestamp: "2026-03-20T16:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-076, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T16:06:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T16:07:00Z", finishedAt: "2026-03-20T19:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-076-1, namespace: "pretrain", creationTimestamp: "2026-03-20T16:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-076, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T16:06:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T16:07:00Z", finishedAt: "2026-03-20T19:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-076-2, namespace: "pretrain", creationTimestamp: "2026-03-20T16:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-076, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T16:06:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T16:07:00Z", finishedAt: "2026-03-20T19:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-076-3, namespace: "pretrain", creationTimestamp: "2026-03-20T16:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-076, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T16:06:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T16:07:00Z", finishedAt: "2026-03-20T19:37:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-076, namespace: "pretrain", creationTimestamp: "2026-03-20T16:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-076, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T16:06:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T16:07:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T19:37:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-077, namespace: "research", creationTimestamp: "2026-03-20T18:28:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-20T18:28:00Z", completionTime: "2026-03-20T22:40:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T22:40:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-077-0, namespace: "research", creationTimestamp: "2026-03-20T18:28:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-077, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T18:28:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T18:29:00Z", finishedAt: "2026-03-20T22:40:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-077, namespace: "research", creationTimestamp: "2026-03-20T18:28:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-077, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T18:28:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T18:29:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T22:40:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-078, namespace: "vision", creationTimestamp: "2026-03-20T20:30:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-20T20:30:00Z", completionTime: "2026-03-20T22:51:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T22:51:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-078-0, namespace: "vision", creationTimestamp: "2026-03-20T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-078, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T20:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T20:31:00Z", finishedAt: "2026-03-20T22:51:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-078-1, namespace: "vision", creationTimestamp: "2026-03-20T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-078, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T20:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T20:31:00Z", finishedAt: "2026-03-20T22:51:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-078, namespace: "vision", creationTimestamp: "2026-03-20T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-078, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T20:30:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T20:31:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T22:51:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-079, namespace: "research", creationTimestamp: "2026-03-20T22:25:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-20T22:25:00Z", completionTime: "2026-03-20T23:39:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-20T23:39:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-079-0, namespace: "research", creationTimestamp: "2026-03-20T22:25:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-079, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T22:25:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T22:26:00Z", finishedAt: "2026-03-20T23:39:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-079, namespace: "research", creationTimestamp: "2026-03-20T22:25:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-079, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T22:25:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T22:26:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-20T23:39:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-080, namespace: "research", creationTimestamp: "2026-03-20T22:51:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-20T22:51:00Z", completionTime: "2026-03-21T02:06:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T02:06:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-080-0, namespace: "research", creationTimestamp: "2026-03-20T22:51:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-080, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-20T22:51:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-20T22:52:00Z", finishedAt: "2026-03-21T02:06:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-080, namespace: "research", creationTimestamp: "2026-03-20T22:51:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-080, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-20T22:51:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-20T22:52:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T02:06:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-081, namespace: "research", creationTimestamp: "2026-03-21T01:37:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-21T01:37:00Z", completionTime: "2026-03-21T05:38:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T05:38:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-081-0, namespace: "research", creationTimestamp: "2026-03-21T01:37:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-081, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T01:37:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T01:38:00Z", finishedAt: "2026-03-21T05:38:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-081, namespace: "research", creationTimestamp: "2026-03-21T01:37:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-081, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T01:37:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T01:38:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T05:38:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-082, namespace: "research", creationTimestamp: "2026-03-21T04:19:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-21T04:19:00Z", completionTime: "2026-03-21T09:11:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T09:11:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-082-0, namespace: "research", creationTimestamp: "2026-03-21T04:19:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-082, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T04:19:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T04:20:00Z", finishedAt: "2026-03-21T09:11:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-082, namespace: "research", creationTimestamp: "2026-03-21T04:19:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-082, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T04:19:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T04:20:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T09:11:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-083, namespace: "vision", creationTimestamp: "2026-03-21T06:45:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-21T06:45:00Z", completionTime: "2026-03-21T09:05:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T09:05:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-083-0, namespace: "vision", creationTimestamp: "2026-03-21T06:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-083, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T06:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T06:46:00Z", finishedAt: "2026-03-21T09:05:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-083-1, namespace: "vision", creationTimestamp: "2026-03-21T06:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-083, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T06:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T06:46:00Z", finishedAt: "2026-03-21T09:05:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-083, namespace: "vision", creationTimestamp: "2026-03-21T06:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-083, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T06:45:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T06:46:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T09:05:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-084, namespace: "research", creationTimestamp: "2026-03-21T07:06:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-21T07:06:00Z", completionTime: "2026-03-21T09:43:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T09:43:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-084-0, namespace: "research", creationTimestamp: "2026-03-21T07:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-084, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T07:06:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T07:07:00Z", finishedAt: "2026-03-21T09:43:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-084, namespace: "research", creationTimestamp: "2026-03-21T07:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-084, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T07:06:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T07:07:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T09:43:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-085, namespace: "pretrain", creationTimestamp: "2026-03-21T09:41:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-21T09:41:00Z", completionTime: "2026-03-21T13:10:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T13:10:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-085-0, namespace: "pretrain", creationTimestamp: "2026-03-21T09:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-085, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T09:41:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T09:42:00Z", finishedAt: "2026-03-21T13:10:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-085-1, namespace: "pretrain", creationTimestamp: "2026-03-21T09:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-085, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T09:41:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T09:42:00Z", finishedAt: "2026-03-21T13:10:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-085-2, namespace: "pretrain", creationTimestamp: "2026-03-21T09:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-085, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T09:41:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T09:42:00Z", finishedAt: "2026-03-21T13:10:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-085-3, namespace: "pretrain", creationTimestamp: "2026-03-21T09:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-085, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T09:41:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T09:42:00Z", finishedAt: "2026-03-21T13:10:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-085, namespace: "pretrain", creationTimestamp: "2026-03-21T09:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-085, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T09:41:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T09:42:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T13:10:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-086, namespace: "research", creationTimestamp: "2026-03-21T11:47:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-21T11:47:00Z", completionTime: "2026-03-21T18:02:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T18:02:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-086-0, namespace: "research", creationTimestamp: "2026-03-21T11:47:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-086, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T11:47:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T11:48:00Z", finishedAt: "2026-03-21T18:02:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-086, namespace: "research", creationTimestamp: "2026-03-21T11:47:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-086, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T11:47:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T11:48:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T18:02:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-087, namespace: "vision", creationTimestamp: "2026-03-21T14:20:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-21T14:20:00Z", completionTime: "2026-03-21T15:43:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T15:43:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-087-0, namespace: "vision", creationTimestamp: "2026-03-21T14:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-087, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T14:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T14:21:00Z", finishedAt: "2026-03-21T15:43:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-087-1, namespace: "vision", creationTimestamp: "2026-03-21T14:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-087, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T14:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T14:21:00Z", finishedAt: "2026-03-21T15:43:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-087, namespace: "vision", creationTimestamp: "2026-03-21T14:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-087, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T14:20:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T14:21:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T15:43:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-088, namespace: "research", creationTimestamp: "2026-03-21T15:44:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-21T15:44:00Z", completionTime: "2026-03-21T17:57:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T17:57:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-088-0, namespace: "research", creationTimestamp: "2026-03-21T15:44:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-088, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T15:44:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T15:45:00Z", finishedAt: "2026-03-21T17:57:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-088, namespace: "research", creationTimestamp: "2026-03-21T15:44:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-088, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T15:44:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T15:45:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T17:57:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-089, namespace: "research", creationTimestamp: "2026-03-21T17:18:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-21T17:18:00Z", completionTime: "2026-03-22T01:47:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T01:47:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-089-0, namespace: "research", creationTimestamp: "2026-03-21T17:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-089, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T17:18:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T17:19:00Z", finishedAt: "2026-03-22T01:47:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-089, namespace: "research", creationTimestamp: "2026-03-21T17:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-089, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T17:18:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T17:19:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T01:47:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-090, namespace: "research", creationTimestamp: "2026-03-21T18:03:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-21T18:03:00Z", completionTime: "2026-03-22T00:55:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T00:55:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-090-0, namespace: "research", creationTimestamp: "2026-03-21T18:03:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-090, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T18:03:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T18:04:00Z", finishedAt: "2026-03-22T00:55:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-090, namespace: "research", creationTimestamp: "2026-03-21T18:03:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-090, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T18:03:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T18:04:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T00:55:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-091, namespace: "research", creationTimestamp: "2026-03-21T18:34:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-21T18:34:00Z", completionTime: "2026-03-21T21:48:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T21:48:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-091-0, namespace: "research", creationTimestamp: "2026-03-21T18:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-091, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T18:34:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T18:35:00Z", finishedAt: "2026-03-21T21:48:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-091, namespace: "research", creationTimestamp: "2026-03-21T18:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-091, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T18:34:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T18:35:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T21:48:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-092, namespace: "vision", creationTimestamp: "2026-03-21T21:17:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-21T21:17:00Z", completionTime: "2026-03-22T01:38:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T01:38:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-092-0, namespace: "vision", creationTimestamp: "2026-03-21T21:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-092, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T21:17:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T21:18:00Z", finishedAt: "2026-03-22T01:38:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-092-1, namespace: "vision", creationTimestamp: "2026-03-21T21:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-092, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T21:17:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T21:18:00Z", finishedAt: "2026-03-22T01:38:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-092, namespace: "vision", creationTimestamp: "2026-03-21T21:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-092, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T21:17:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T21:18:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T01:38:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-093, namespace: "research", creationTimestamp: "2026-03-21T21:45:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-21T21:45:00Z", completionTime: "2026-03-21T23:48:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-21T23:48:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-093-0, namespace: "research", creationTimestamp: "2026-03-21T21:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-093, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-21T21:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-21T21:46:00Z", finishedAt: "2026-03-21T23:48:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-093, namespace: "research", creationTimestamp: "2026-03-21T21:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-093, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-21T21:45:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-21T21:46:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-21T23:48:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-094, namespace: "pretrain", creationTimestamp: "2026-03-22T00:19:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-22T01:38:00Z", completionTime: "2026-03-22T10:12:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T10:12:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-094-0, namespace: "pretrain", creationTimestamp: "2026-03-22T01:38:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-094, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T01:38:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T01:39:00Z", finishedAt: "2026-03-22T10:12:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-094-1, namespace: "pretrain", creationTimestamp: "2026-03-22T01:38:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-094, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T01:38:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T01:39:00Z", finishedAt: "2026-03-22T10:12:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-094-2, namespace: "pretrain", creationTimestamp: "2026-03-22T01:38:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-094, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T01:38:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T01:39:00Z", finishedAt: "2026-03-22T10:12:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-094-3, namespace: "pretrain", creationTimestamp: "2026-03-22T01:38:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-094, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T01:38:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T01:39:00Z", finishedAt: "2026-03-22T10:12:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-094, namespace: "pretrain", creationTimestamp: "2026-03-22T00:19:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-094, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T01:38:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T01:39:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T10:12:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-095, namespace: "research", creationTimestamp: "2026-03-22T00:55:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-22T00:55:00Z", completionTime: "2026-03-22T07:12:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T07:12:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-095-0, namespace: "research", creationTimestamp: "2026-03-22T00:55:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-095, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T00:55:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T00:56:00Z", finishedAt: "2026-03-22T07:12:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-095, namespace: "research", creationTimestamp: "2026-03-22T00:55:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-095, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T00:55:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T00:56:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T07:12:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-096, namespace: "vision", creationTimestamp: "2026-03-22T03:20:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-22T10:12:00Z", completionTime: "2026-03-22T13:14:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T13:14:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-096-0, namespace: "vision", creationTimestamp: "2026-03-22T10:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-096, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T10:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T10:13:00Z", finishedAt: "2026-03-22T13:14:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-096-1, namespace: "vision", creationTimestamp: "2026-03-22T10:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-096, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T10:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T10:13:00Z", finishedAt: "2026-03-22T13:14:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-096, namespace: "vision", creationTimestamp: "2026-03-22T03:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-096, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T10:12:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T10:13:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T13:14:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-097, namespace: "research", creationTimestamp: "2026-03-22T04:57:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-22T04:57:00Z", completionTime: "2026-03-22T09:48:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T09:48:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-097-0, namespace: "research", creationTimestamp: "2026-03-22T04:57:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-097, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T04:57:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T04:58:00Z", finishedAt: "2026-03-22T09:48:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-097, namespace: "research", creationTimestamp: "2026-03-22T04:57:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-097, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T04:57:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T04:58:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T09:48:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-098, namespace: "research", creationTimestamp: "2026-03-22T07:01:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-22T07:01:00Z", completionTime: "2026-03-22T10:10:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T10:10:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-098-0, namespace: "research", creationTimestamp: "2026-03-22T07:01:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-098, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T07:01:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T07:02:00Z", finishedAt: "2026-03-22T10:10:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-098, namespace: "research", creationTimestamp: "2026-03-22T07:01:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-098, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T07:01:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T07:02:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T10:10:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-099, namespace: "research", creationTimestamp: "2026-03-22T07:50:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-22T07:50:00Z", completionTime: "2026-03-22T08:53:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T08:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-099-0, namespace: "research", creationTimestamp: "2026-03-22T07:50:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-099, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T07:50:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T07:51:00Z", finishedAt: "2026-03-22T08:53:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-099, namespace: "research", creationTimestamp: "2026-03-22T07:50:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-099, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T07:50:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T07:51:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T08:53:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-100, namespace: "research", creationTimestamp: "2026-03-22T08:06:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-22T08:06:00Z", completionTime: "2026-03-22T11:45:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T11:45:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-100-0, namespace: "research", creationTimestamp: "2026-03-22T08:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-100, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T08:06:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T08:07:00Z", finishedAt: "2026-03-22T11:45:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-100, namespace: "research", creationTimestamp: "2026-03-22T08:06:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-100, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T08:06:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T08:07:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T11:45:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-101, namespace: "vision", creationTimestamp: "2026-03-22T08:43:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-22T10:12:00Z", completionTime: "2026-03-22T12:56:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T12:56:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-101-0, namespace: "vision", creationTimestamp: "2026-03-22T10:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-101, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T10:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T10:13:00Z", finishedAt: "2026-03-22T12:56:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-101-1, namespace: "vision", creationTimestamp: "2026-03-22T10:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-101, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T10:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T10:13:00Z", finishedAt: "2026-03-22T12:56:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-101, namespace: "vision", creationTimestamp: "2026-03-22T08:43:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-101, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T10:12:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T10:13:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T12:56:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-102, namespace: "research", creationTimestamp: "2026-03-22T11:29:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-22T11:29:00Z", completionTime: "2026-03-22T18:14:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T18:14:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-102-0, namespace: "research", creationTimestamp: "2026-03-22T11:29:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-102, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T11:29:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T11:30:00Z", finishedAt: "2026-03-22T18:14:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-102, namespace: "research", creationTimestamp: "2026-03-22T11:29:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-102, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T11:29:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T11:30:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T18:14:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-103, namespace: "pretrain", creationTimestamp: "2026-03-22T13:34:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-22T13:34:00Z", completionTime: "2026-03-22T21:31:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T21:31:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-103-0, namespace: "pretrain", creationTimestamp: "2026-03-22T13:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-103, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T13:34:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T13:35:00Z", finishedAt: "2026-03-22T21:31:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-103-1, namespace: "pretrain", creationTimestamp: "2026-03-22T13:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-103, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T13:34:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T13:35:00Z", finishedAt: "2026-03-22T21:31:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-103-2, namespace: "pretrain", creationTimestamp: "2026-03-22T13:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-103, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T13:34:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T13:35:00Z", finishedAt: "2026-03-22T21:31:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-103-3, namespace: "pretrain", creationTimestamp: "2026-03-22T13:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-103, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T13:34:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T13:35:00Z", finishedAt: "2026-03-22T21:31:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-pretrain-103, namespace: "pretrain", creationTimestamp: "2026-03-22T13:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-103, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T13:34:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T13:35:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T21:31:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-104, namespace: "research", creationTimestamp: "2026-03-22T14:07:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-22T14:07:00Z", completionTime: "2026-03-22T21:10:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T21:10:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-104-0, namespace: "research", creationTimestamp: "2026-03-22T14:07:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-104, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T14:07:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T14:08:00Z", finishedAt: "2026-03-22T21:10:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-104, namespace: "research", creationTimestamp: "2026-03-22T14:07:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-104, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T14:07:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T14:08:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T21:10:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-105, namespace: "vision", creationTimestamp: "2026-03-22T14:41:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-22T21:31:00Z", completionTime: "2026-03-23T00:01:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-23T00:01:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-105-0, namespace: "vision", creationTimestamp: "2026-03-22T21:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-105, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T21:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T21:32:00Z", finishedAt: "2026-03-23T00:01:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-105-1, namespace: "vision", creationTimestamp: "2026-03-22T21:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-105, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T21:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T21:32:00Z", finishedAt: "2026-03-23T00:01:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-vision-105, namespace: "vision", creationTimestamp: "2026-03-22T14:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-105, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T21:31:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T21:32:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-23T00:01:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-106, namespace: "research", creationTimestamp: "2026-03-22T16:54:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-22T16:54:00Z", completionTime: "2026-03-22T18:40:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-22T18:40:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-106-0, namespace: "research", creationTimestamp: "2026-03-22T16:54:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-106, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T16:54:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T16:55:00Z", finishedAt: "2026-03-22T18:40:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-106, namespace: "research", creationTimestamp: "2026-03-22T16:54:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-106, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T16:54:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T16:55:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-22T18:40:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-107, namespace: "research", creationTimestamp: "2026-03-22T18:46:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-22T18:46:00Z", completionTime: "2026-03-23T02:46:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-23T02:46:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-107-0, namespace: "research", creationTimestamp: "2026-03-22T18:46:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-107, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T18:46:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T18:47:00Z", finishedAt: "2026-03-23T02:46:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-107, namespace: "research", creationTimestamp: "2026-03-22T18:46:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-107, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T18:46:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T18:47:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-23T02:46:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-108, namespace: "research", creationTimestamp: "2026-03-22T21:27:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-22T21:27:00Z", completionTime: "2026-03-23T03:48:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-23T03:48:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-108-0, namespace: "research", creationTimestamp: "2026-03-22T21:27:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-108, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T21:27:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T21:28:00Z", finishedAt: "2026-03-23T03:48:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-108, namespace: "research", creationTimestamp: "2026-03-22T21:27:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-108, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T21:27:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T21:28:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-23T03:48:00Z"}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-109, namespace: "research", creationTimestamp: "2026-03-22T23:49:00Z", labels: {kueue.x-k8s.io/queue-name: default}},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-22T23:49:00Z", completionTime: "2026-03-23T02:13:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-23T02:13:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-109-0, namespace: "research", creationTimestamp: "2026-03-22T23:49:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-109, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-22T23:49:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-22T23:50:00Z", finishedAt: "2026-03-23T02:13:00Z"}}}]}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-research-109, namespace: "research", creationTimestamp: "2026-03-22T23:49:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-109, controller: true}]},
 spec: {queueName: default, podSets: [{name: main, count: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}}]},
 status: {admission: {clusterQueue: shared}, conditions: [{type: Admitted, status: "True", lastTransitionTime: "2026-03-22T23:49:00Z"},
  {type: PodsReady, status: "True", lastTransitionTime: "2026-03-22T23:50:00Z"}, {type: Finished, status: "True", reason: Succeeded, lastTransitionTime: "2026-03-23T02:13:00Z"}]}}
---
# This is the configuration of Kueue's manager. Give it to Helm, and not to kubectl, as README.md shows.
apiVersion: config.kueue.x-k8s.io/v1beta2
kind: Configuration
controller:
  groupKindConcurrency: {Job.batch: 5, Pod: 5, Workload.kueue.x-k8s.io: 10}
# Kueue manages only these kinds. With pod, deployment or statefulset, it would also hold your services.
integrations:
  frameworks: ["batch/job"]
managedJobsNamespaceSelector:
  matchExpressions:
  - key: kubernetes.io/metadata.name
    operator: In
    values: ["kueue-trial", "pretrain", "research", "vision"]
# Without this, Kueue never admits a job that requests a resource which its queue does not list, such as cpu or rdma.
resources:
  quotaCheckStrategy: IgnoreUndeclared
# Kueue requeues an admitted job whose pods are not ready in this time. It leaves a job alone once that has been ready.
waitForPodsReady:
  timeout: 30m
  recoveryTimeout: 0s
  blockAdmission: false
---
# With a Topology, Kueue admits a job only when it has found a node for each of its pods.
apiVersion: kueue.x-k8s.io/v1beta2
kind: Topology
metadata:
  name: nodes
spec:
  levels:
  - nodeLabel: "kubernetes.io/hostname"
---
# The one flavor has all nodes, also those without GPUs. Your pods' own selectors and tolerations choose among them.
apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata:
  name: all-nodes
spec:
  nodeLabels:
    kubernetes.io/os: linux
  topologyName: nodes
---
# These quotas never bind. The queue lists pods so that a job without GPUs gets the flavor too.
apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata:
  name: "shared"
spec:
  namespaceSelector: {}
  resourceGroups:
  - coveredResources: ["nvidia.com/gpu", "pods"]
    flavors:
    - name: all-nodes
      resources:
      - {name: "nvidia.com/gpu", nominalQuota: "1000000"}
      - {name: "pods", nominalQuota: "1000000"}
---
# Kueue sends each new job of this namespace to the LocalQueue default, unless the job names another queue.
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata:
  name: default
  namespace: "pretrain"
spec:
  clusterQueue: "shared"
---
# Kueue sends each new job of this namespace to the LocalQueue default, unless the job names another queue.
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata:
  name: default
  namespace: "research"
spec:
  clusterQueue: "shared"
---
# Kueue sends each new job of this namespace to the LocalQueue default, unless the job names another queue.
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata:
  name: default
  namespace: "vision"
spec:
  clusterQueue: "shared"
