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
{apiVersion: batch/v1, kind: Job, metadata: {name: research-000, namespace: "research", creationTimestamp: "2026-03-02T00:19:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T00:19:00Z", completionTime: "2026-03-02T01:25:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T01:25:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-000-0, namespace: "research", creationTimestamp: "2026-03-02T00:19:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-000, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T00:19:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T00:20:00Z", finishedAt: "2026-03-02T01:25:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-001, namespace: "research", creationTimestamp: "2026-03-02T01:10:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-02T01:10:00Z", completionTime: "2026-03-02T03:38:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T03:38:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-001-0, namespace: "research", creationTimestamp: "2026-03-02T01:10:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-001, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T01:10:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T01:11:00Z", finishedAt: "2026-03-02T03:38:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-002, namespace: "vision", creationTimestamp: "2026-03-02T02:10:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-02T02:10:00Z", completionTime: "2026-03-02T04:42:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T04:42:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-002-0, namespace: "vision", creationTimestamp: "2026-03-02T02:10:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-002, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T02:10:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T02:11:00Z", finishedAt: "2026-03-02T04:42:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-002-1, namespace: "vision", creationTimestamp: "2026-03-02T02:10:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-002, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T02:10:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T02:11:00Z", finishedAt: "2026-03-02T04:42:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-003, namespace: "research", creationTimestamp: "2026-03-02T03:50:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T03:50:00Z", completionTime: "2026-03-02T09:26:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T09:26:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-003-0, namespace: "research", creationTimestamp: "2026-03-02T03:50:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-003, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T03:50:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T03:51:00Z", finishedAt: "2026-03-02T09:26:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-004, namespace: "pretrain", creationTimestamp: "2026-03-02T04:04:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-02T04:04:00Z", completionTime: "2026-03-02T09:03:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T09:03:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-004-0, namespace: "pretrain", creationTimestamp: "2026-03-02T04:04:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-004, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T04:04:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T04:05:00Z", finishedAt: "2026-03-02T09:03:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-004-1, namespace: "pretrain", creationTimestamp: "2026-03-02T04:04:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-004, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T04:04:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T04:05:00Z", finishedAt: "2026-03-02T09:03:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-004-2, namespace: "pretrain", creationTimestamp: "2026-03-02T04:04:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-004, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T04:04:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T04:05:00Z", finishedAt: "2026-03-02T09:03:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-004-3, namespace: "pretrain", creationTimestamp: "2026-03-02T04:04:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-004, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T04:42:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T04:43:00Z", finishedAt: "2026-03-02T09:03:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-005, namespace: "research", creationTimestamp: "2026-03-02T06:31:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T06:31:00Z", completionTime: "2026-03-02T14:18:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T14:18:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-005-0, namespace: "research", creationTimestamp: "2026-03-02T06:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-005, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T06:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T06:32:00Z", finishedAt: "2026-03-02T14:18:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-006, namespace: "vision", creationTimestamp: "2026-03-02T07:51:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-02T07:51:00Z", completionTime: "2026-03-02T10:36:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T10:36:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-006-0, namespace: "vision", creationTimestamp: "2026-03-02T07:51:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-006, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T09:03:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T09:04:00Z", finishedAt: "2026-03-02T10:36:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-006-1, namespace: "vision", creationTimestamp: "2026-03-02T07:51:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-006, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T09:03:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T09:04:00Z", finishedAt: "2026-03-02T10:36:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-007, namespace: "research", creationTimestamp: "2026-03-02T08:22:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-02T08:22:00Z", completionTime: "2026-03-02T10:05:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T10:05:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-007-0, namespace: "research", creationTimestamp: "2026-03-02T08:22:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-007, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T08:22:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T08:23:00Z", finishedAt: "2026-03-02T10:05:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-008, namespace: "research", creationTimestamp: "2026-03-02T09:00:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T09:00:00Z", completionTime: "2026-03-02T16:28:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T16:28:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-008-0, namespace: "research", creationTimestamp: "2026-03-02T09:00:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-008, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T09:00:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T09:01:00Z", finishedAt: "2026-03-02T16:28:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-009, namespace: "research", creationTimestamp: "2026-03-02T10:24:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-02T10:24:00Z", completionTime: "2026-03-02T16:33:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T16:33:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-009-0, namespace: "research", creationTimestamp: "2026-03-02T10:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-009, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T10:24:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T10:25:00Z", finishedAt: "2026-03-02T16:33:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-010, namespace: "research", creationTimestamp: "2026-03-02T13:04:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T13:04:00Z", completionTime: "2026-03-02T18:42:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T18:42:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-010-0, namespace: "research", creationTimestamp: "2026-03-02T13:04:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-010, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T13:04:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T13:05:00Z", finishedAt: "2026-03-02T18:42:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-011, namespace: "vision", creationTimestamp: "2026-03-02T13:21:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-02T13:21:00Z", completionTime: "2026-03-02T17:58:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T17:58:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-011-0, namespace: "vision", creationTimestamp: "2026-03-02T13:21:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-011, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T13:21:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T13:22:00Z", finishedAt: "2026-03-02T17:58:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-011-1, namespace: "vision", creationTimestamp: "2026-03-02T13:21:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-011, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T13:21:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T13:22:00Z", finishedAt: "2026-03-02T17:58:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-012, namespace: "research", creationTimestamp: "2026-03-02T13:57:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-02T13:57:00Z", completionTime: "2026-03-02T22:42:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T22:42:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-012-0, namespace: "research", creationTimestamp: "2026-03-02T13:57:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-012, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T13:57:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T13:58:00Z", finishedAt: "2026-03-02T22:42:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-013, namespace: "pretrain", creationTimestamp: "2026-03-02T15:00:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-02T15:00:00Z", completionTime: "2026-03-03T02:52:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T02:52:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-013-0, namespace: "pretrain", creationTimestamp: "2026-03-02T15:00:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-013, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T16:28:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T16:29:00Z", finishedAt: "2026-03-03T02:52:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-013-1, namespace: "pretrain", creationTimestamp: "2026-03-02T15:00:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-013, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T16:33:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T16:34:00Z", finishedAt: "2026-03-03T02:52:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-013-2, namespace: "pretrain", creationTimestamp: "2026-03-02T15:00:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-013, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T17:58:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T17:59:00Z", finishedAt: "2026-03-03T02:52:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-013-3, namespace: "pretrain", creationTimestamp: "2026-03-02T15:00:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-013, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T17:58:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T17:59:00Z", finishedAt: "2026-03-03T02:52:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-014, namespace: "research", creationTimestamp: "2026-03-02T15:25:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T15:25:00Z", completionTime: "2026-03-02T19:39:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T19:39:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-014-0, namespace: "research", creationTimestamp: "2026-03-02T15:25:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-014, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T15:25:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T15:26:00Z", finishedAt: "2026-03-02T19:39:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-015, namespace: "vision", creationTimestamp: "2026-03-02T15:26:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-02T15:26:00Z", completionTime: "2026-03-03T06:59:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T06:59:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-015-0, namespace: "vision", creationTimestamp: "2026-03-02T15:26:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-015, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T23:08:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T23:09:00Z", finishedAt: "2026-03-03T06:59:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-015-1, namespace: "vision", creationTimestamp: "2026-03-02T15:26:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-015, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T02:52:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T02:53:00Z", finishedAt: "2026-03-03T06:59:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-016, namespace: "research", creationTimestamp: "2026-03-02T17:18:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T17:18:00Z", completionTime: "2026-03-02T18:19:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T18:19:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-016-0, namespace: "research", creationTimestamp: "2026-03-02T17:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-016, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T17:18:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T17:19:00Z", finishedAt: "2026-03-02T18:19:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-017, namespace: "research", creationTimestamp: "2026-03-02T17:39:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T17:39:00Z", completionTime: "2026-03-02T23:08:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T23:08:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-017-0, namespace: "research", creationTimestamp: "2026-03-02T17:39:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-017, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T17:39:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T17:40:00Z", finishedAt: "2026-03-02T23:08:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-018, namespace: "research", creationTimestamp: "2026-03-02T19:01:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-02T19:01:00Z", completionTime: "2026-03-02T23:58:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-02T23:58:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-018-0, namespace: "research", creationTimestamp: "2026-03-02T19:01:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-018, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T19:01:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T19:02:00Z", finishedAt: "2026-03-02T23:58:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-019, namespace: "research", creationTimestamp: "2026-03-02T20:12:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T20:12:00Z", completionTime: "2026-03-03T01:36:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T01:36:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-019-0, namespace: "research", creationTimestamp: "2026-03-02T20:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-019, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T20:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T20:13:00Z", finishedAt: "2026-03-03T01:36:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-020, namespace: "vision", creationTimestamp: "2026-03-02T20:28:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-02T20:28:00Z", completionTime: "2026-03-03T06:44:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T06:44:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-020-0, namespace: "vision", creationTimestamp: "2026-03-02T20:28:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-020, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T02:52:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T02:53:00Z", finishedAt: "2026-03-03T06:44:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-020-1, namespace: "vision", creationTimestamp: "2026-03-02T20:28:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-020, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T02:52:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T02:53:00Z", finishedAt: "2026-03-03T06:44:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-021, namespace: "research", creationTimestamp: "2026-03-02T21:27:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-02T21:27:00Z", completionTime: "2026-03-03T01:35:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T01:35:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-021-0, namespace: "research", creationTimestamp: "2026-03-02T21:27:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-021, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T21:27:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-02T21:28:00Z", finishedAt: "2026-03-03T01:35:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-022, namespace: "pretrain", creationTimestamp: "2026-03-02T23:36:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-02T23:36:00Z", completionTime: "2026-03-03T10:40:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T10:40:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-022-0, namespace: "pretrain", creationTimestamp: "2026-03-02T23:36:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-022, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T02:52:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T02:53:00Z", finishedAt: "2026-03-03T10:40:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-022-1, namespace: "pretrain", creationTimestamp: "2026-03-02T23:36:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-022, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T06:44:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T06:45:00Z", finishedAt: "2026-03-03T10:40:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-022-2, namespace: "pretrain", creationTimestamp: "2026-03-02T23:36:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-022, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T06:44:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T06:45:00Z", finishedAt: "2026-03-03T10:40:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-022-3, namespace: "pretrain", creationTimestamp: "2026-03-02T23:36:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-022, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T06:59:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T07:00:00Z", finishedAt: "2026-03-03T10:40:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-023, namespace: "research", creationTimestamp: "2026-03-03T00:18:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-03T00:18:00Z", completionTime: "2026-03-03T04:01:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T04:01:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-023-0, namespace: "research", creationTimestamp: "2026-03-03T00:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-023, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T00:18:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T00:19:00Z", finishedAt: "2026-03-03T04:01:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-024, namespace: "vision", creationTimestamp: "2026-03-03T01:37:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-03T01:37:00Z", completionTime: "2026-03-03T12:39:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T12:39:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-024-0, namespace: "vision", creationTimestamp: "2026-03-03T01:37:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-024, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T06:59:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T07:00:00Z", finishedAt: "2026-03-03T12:39:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-024-1, namespace: "vision", creationTimestamp: "2026-03-03T01:37:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-024, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T10:40:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T10:41:00Z", finishedAt: "2026-03-03T12:39:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-025, namespace: "research", creationTimestamp: "2026-03-03T02:03:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-03T02:03:00Z", completionTime: "2026-03-03T04:17:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T04:17:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-025-0, namespace: "research", creationTimestamp: "2026-03-03T02:03:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-025, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T02:03:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T02:04:00Z", finishedAt: "2026-03-03T04:17:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-026, namespace: "research", creationTimestamp: "2026-03-03T03:57:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-03T03:57:00Z", completionTime: "2026-03-03T11:24:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T11:24:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-026-0, namespace: "research", creationTimestamp: "2026-03-03T03:57:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-026, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T03:57:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T03:58:00Z", finishedAt: "2026-03-03T11:24:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-027, namespace: "research", creationTimestamp: "2026-03-03T06:00:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-03T06:00:00Z", completionTime: "2026-03-03T14:43:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T14:43:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-027-0, namespace: "research", creationTimestamp: "2026-03-03T06:00:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-027, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T06:00:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T06:01:00Z", finishedAt: "2026-03-03T14:43:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-028, namespace: "research", creationTimestamp: "2026-03-03T06:25:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-03T06:25:00Z", completionTime: "2026-03-03T10:09:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T10:09:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-028-0, namespace: "research", creationTimestamp: "2026-03-03T06:25:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-028, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T06:25:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T06:26:00Z", finishedAt: "2026-03-03T10:09:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-029, namespace: "vision", creationTimestamp: "2026-03-03T08:19:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-03T08:19:00Z", completionTime: "2026-03-03T12:08:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T12:08:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-029-0, namespace: "vision", creationTimestamp: "2026-03-03T08:19:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-029, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T10:40:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T10:41:00Z", finishedAt: "2026-03-03T12:08:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-029-1, namespace: "vision", creationTimestamp: "2026-03-03T08:19:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-029, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T10:40:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T10:41:00Z", finishedAt: "2026-03-03T12:08:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-030, namespace: "research", creationTimestamp: "2026-03-03T10:53:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-03T10:53:00Z", completionTime: "2026-03-03T19:24:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T19:24:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-030-0, namespace: "research", creationTimestamp: "2026-03-03T10:53:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-030, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T10:53:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T10:54:00Z", finishedAt: "2026-03-03T19:24:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-031, namespace: "pretrain", creationTimestamp: "2026-03-03T13:27:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-03T13:27:00Z", completionTime: "2026-03-03T21:28:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-03T21:28:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-031-0, namespace: "pretrain", creationTimestamp: "2026-03-03T13:27:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-031, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T13:27:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T13:28:00Z", finishedAt: "2026-03-03T21:28:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-031-1, namespace: "pretrain", creationTimestamp: "2026-03-03T13:27:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-031, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T13:27:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T13:28:00Z", finishedAt: "2026-03-03T21:28:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-031-2, namespace: "pretrain", creationTimestamp: "2026-03-03T13:27:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-031, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T13:27:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T13:28:00Z", finishedAt: "2026-03-03T21:28:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-031-3, namespace: "pretrain", creationTimestamp: "2026-03-03T13:27:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-031, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T13:27:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T13:28:00Z", finishedAt: "2026-03-03T21:28:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-032, namespace: "research", creationTimestamp: "2026-03-03T15:59:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-03T15:59:00Z", completionTime: "2026-03-04T00:01:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T00:01:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-032-0, namespace: "research", creationTimestamp: "2026-03-03T15:59:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-032, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T15:59:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T16:00:00Z", finishedAt: "2026-03-04T00:01:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-033, namespace: "vision", creationTimestamp: "2026-03-03T16:34:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-03T16:34:00Z", completionTime: "2026-03-04T02:19:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T02:19:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-033-0, namespace: "vision", creationTimestamp: "2026-03-03T16:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-033, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T19:24:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T19:25:00Z", finishedAt: "2026-03-04T02:19:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-033-1, namespace: "vision", creationTimestamp: "2026-03-03T16:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-033, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T21:28:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T21:29:00Z", finishedAt: "2026-03-04T02:19:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-034, namespace: "research", creationTimestamp: "2026-03-03T19:09:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-03T19:09:00Z", completionTime: "2026-03-04T01:59:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T01:59:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-034-0, namespace: "research", creationTimestamp: "2026-03-03T19:09:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-034, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T19:09:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T19:10:00Z", finishedAt: "2026-03-04T01:59:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-035, namespace: "research", creationTimestamp: "2026-03-03T20:10:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-03T20:10:00Z", completionTime: "2026-03-04T03:07:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T03:07:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-035-0, namespace: "research", creationTimestamp: "2026-03-03T20:10:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-035, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T20:10:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T20:11:00Z", finishedAt: "2026-03-04T03:07:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-036, namespace: "research", creationTimestamp: "2026-03-03T21:25:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-03T21:25:00Z", completionTime: "2026-03-04T04:39:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T04:39:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-036-0, namespace: "research", creationTimestamp: "2026-03-03T21:25:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-036, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T21:25:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T21:26:00Z", finishedAt: "2026-03-04T04:39:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-037, namespace: "research", creationTimestamp: "2026-03-03T21:58:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-03T21:58:00Z", completionTime: "2026-03-04T05:29:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T05:29:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-037-0, namespace: "research", creationTimestamp: "2026-03-03T21:58:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-037, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T21:58:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T21:59:00Z", finishedAt: "2026-03-04T05:29:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-038, namespace: "vision", creationTimestamp: "2026-03-03T23:17:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-03T23:17:00Z", completionTime: "2026-03-04T04:46:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T04:46:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-038-0, namespace: "vision", creationTimestamp: "2026-03-03T23:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-038, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T23:17:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T23:18:00Z", finishedAt: "2026-03-04T04:46:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-038-1, namespace: "vision", creationTimestamp: "2026-03-03T23:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-038, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-03T23:17:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-03T23:18:00Z", finishedAt: "2026-03-04T04:46:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-039, namespace: "research", creationTimestamp: "2026-03-04T00:13:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-04T00:13:00Z", completionTime: "2026-03-04T07:03:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T07:03:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-039-0, namespace: "research", creationTimestamp: "2026-03-04T00:13:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-039, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T00:13:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T00:14:00Z", finishedAt: "2026-03-04T07:03:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-040, namespace: "pretrain", creationTimestamp: "2026-03-04T01:12:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-04T01:12:00Z", completionTime: "2026-03-04T14:45:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T14:45:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-040-0, namespace: "pretrain", creationTimestamp: "2026-03-04T01:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-040, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T02:19:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T02:20:00Z", finishedAt: "2026-03-04T14:45:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-040-1, namespace: "pretrain", creationTimestamp: "2026-03-04T01:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-040, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T02:19:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T02:20:00Z", finishedAt: "2026-03-04T14:45:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-040-2, namespace: "pretrain", creationTimestamp: "2026-03-04T01:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-040, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T04:46:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T04:47:00Z", finishedAt: "2026-03-04T14:45:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-040-3, namespace: "pretrain", creationTimestamp: "2026-03-04T01:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-040, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T04:46:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T04:47:00Z", finishedAt: "2026-03-04T14:45:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-041, namespace: "research", creationTimestamp: "2026-03-04T03:16:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-04T03:16:00Z", completionTime: "2026-03-04T07:43:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T07:43:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-041-0, namespace: "research", creationTimestamp: "2026-03-04T03:16:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-041, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T03:16:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T03:17:00Z", finishedAt: "2026-03-04T07:43:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-042, namespace: "vision", creationTimestamp: "2026-03-04T04:34:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-04T04:34:00Z", completionTime: "2026-03-04T19:13:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T19:13:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-042-0, namespace: "vision", creationTimestamp: "2026-03-04T04:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-042, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T07:03:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T07:04:00Z", finishedAt: "2026-03-04T19:13:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-042-1, namespace: "vision", creationTimestamp: "2026-03-04T04:34:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-042, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T14:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T14:46:00Z", finishedAt: "2026-03-04T19:13:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-043, namespace: "research", creationTimestamp: "2026-03-04T06:31:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-04T06:31:00Z", completionTime: "2026-03-04T10:00:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T10:00:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-043-0, namespace: "research", creationTimestamp: "2026-03-04T06:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-043, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T06:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T06:32:00Z", finishedAt: "2026-03-04T10:00:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-044, namespace: "research", creationTimestamp: "2026-03-04T07:09:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-04T07:09:00Z", completionTime: "2026-03-04T13:28:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T13:28:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-044-0, namespace: "research", creationTimestamp: "2026-03-04T07:09:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-044, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T07:09:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T07:10:00Z", finishedAt: "2026-03-04T13:28:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-045, namespace: "research", creationTimestamp: "2026-03-04T09:50:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-04T09:50:00Z", completionTime: "2026-03-04T18:12:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T18:12:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-045-0, namespace: "research", creationTimestamp: "2026-03-04T09:50:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-045, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T09:50:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T09:51:00Z", finishedAt: "2026-03-04T18:12:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-046, namespace: "research", creationTimestamp: "2026-03-04T10:56:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-04T10:56:00Z", completionTime: "2026-03-04T15:52:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T15:52:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-046-0, namespace: "research", creationTimestamp: "2026-03-04T10:56:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-046, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T10:56:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T10:57:00Z", finishedAt: "2026-03-04T15:52:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-047, namespace: "vision", creationTimestamp: "2026-03-04T13:39:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-04T13:39:00Z", completionTime: "2026-03-04T17:37:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T17:37:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-047-0, namespace: "vision", creationTimestamp: "2026-03-04T13:39:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-047, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T14:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T14:46:00Z", finishedAt: "2026-03-04T17:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-047-1, namespace: "vision", creationTimestamp: "2026-03-04T13:39:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-047, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T14:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T14:46:00Z", finishedAt: "2026-03-04T17:37:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-048, namespace: "research", creationTimestamp: "2026-03-04T14:55:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-04T14:55:00Z", completionTime: "2026-03-04T19:00:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T19:00:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-048-0, namespace: "research", creationTimestamp: "2026-03-04T14:55:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-048, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T14:55:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T14:56:00Z", finishedAt: "2026-03-04T19:00:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-049, namespace: "pretrain", creationTimestamp: "2026-03-04T16:30:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-04T16:30:00Z", completionTime: "2026-03-05T00:25:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T00:25:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-049-0, namespace: "pretrain", creationTimestamp: "2026-03-04T16:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-049, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T17:37:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T17:38:00Z", finishedAt: "2026-03-05T00:25:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-049-1, namespace: "pretrain", creationTimestamp: "2026-03-04T16:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-049, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T17:37:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T17:38:00Z", finishedAt: "2026-03-05T00:25:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-049-2, namespace: "pretrain", creationTimestamp: "2026-03-04T16:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-049, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T19:00:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T19:01:00Z", finishedAt: "2026-03-05T00:25:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-049-3, namespace: "pretrain", creationTimestamp: "2026-03-04T16:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-049, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T19:13:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T19:14:00Z", finishedAt: "2026-03-05T00:25:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-050, namespace: "research", creationTimestamp: "2026-03-04T17:18:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-04T17:18:00Z", completionTime: "2026-03-04T21:40:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T21:40:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-050-0, namespace: "research", creationTimestamp: "2026-03-04T17:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-050, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T17:18:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T17:19:00Z", finishedAt: "2026-03-04T21:40:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-051, namespace: "vision", creationTimestamp: "2026-03-04T18:18:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-04T18:18:00Z", completionTime: "2026-03-05T02:44:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T02:44:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-051-0, namespace: "vision", creationTimestamp: "2026-03-04T18:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-051, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T19:13:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T19:14:00Z", finishedAt: "2026-03-05T02:44:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-051-1, namespace: "vision", creationTimestamp: "2026-03-04T18:18:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-051, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T00:25:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T00:26:00Z", finishedAt: "2026-03-05T02:44:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-052, namespace: "research", creationTimestamp: "2026-03-04T21:05:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-04T21:05:00Z", completionTime: "2026-03-05T01:10:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T01:10:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-052-0, namespace: "research", creationTimestamp: "2026-03-04T21:05:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-052, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T21:05:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T21:06:00Z", finishedAt: "2026-03-05T01:10:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-053, namespace: "research", creationTimestamp: "2026-03-04T22:47:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-04T22:47:00Z", completionTime: "2026-03-05T05:39:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T05:39:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-053-0, namespace: "research", creationTimestamp: "2026-03-04T22:47:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-053, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T22:47:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T22:48:00Z", finishedAt: "2026-03-05T05:39:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-054, namespace: "research", creationTimestamp: "2026-03-04T23:41:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-04T23:41:00Z", completionTime: "2026-03-05T08:20:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T08:20:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-054-0, namespace: "research", creationTimestamp: "2026-03-04T23:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-054, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-04T23:41:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-04T23:42:00Z", finishedAt: "2026-03-05T08:20:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-055, namespace: "research", creationTimestamp: "2026-03-05T01:39:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-05T01:39:00Z", completionTime: "2026-03-05T09:14:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T09:14:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-055-0, namespace: "research", creationTimestamp: "2026-03-05T01:39:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-055, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T01:39:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T01:40:00Z", finishedAt: "2026-03-05T09:14:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-056, namespace: "vision", creationTimestamp: "2026-03-05T03:35:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-05T03:35:00Z", completionTime: "2026-03-05T07:11:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T07:11:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-056-0, namespace: "vision", creationTimestamp: "2026-03-05T03:35:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-056, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T03:35:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T03:36:00Z", finishedAt: "2026-03-05T07:11:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-056-1, namespace: "vision", creationTimestamp: "2026-03-05T03:35:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-056, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T03:35:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T03:36:00Z", finishedAt: "2026-03-05T07:11:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-057, namespace: "research", creationTimestamp: "2026-03-05T04:01:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-05T04:01:00Z", completionTime: "2026-03-05T10:02:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T10:02:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-057-0, namespace: "research", creationTimestamp: "2026-03-05T04:01:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-057, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T04:01:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T04:02:00Z", finishedAt: "2026-03-05T10:02:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-058, namespace: "pretrain", creationTimestamp: "2026-03-05T06:12:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-05T06:12:00Z", completionTime: "2026-03-05T11:37:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T11:37:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-058-0, namespace: "pretrain", creationTimestamp: "2026-03-05T06:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-058, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T06:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T06:13:00Z", finishedAt: "2026-03-05T11:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-058-1, namespace: "pretrain", creationTimestamp: "2026-03-05T06:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-058, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T07:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T07:12:00Z", finishedAt: "2026-03-05T11:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-058-2, namespace: "pretrain", creationTimestamp: "2026-03-05T06:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-058, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T07:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T07:12:00Z", finishedAt: "2026-03-05T11:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-058-3, namespace: "pretrain", creationTimestamp: "2026-03-05T06:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-058, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T08:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T08:21:00Z", finishedAt: "2026-03-05T11:37:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-059, namespace: "research", creationTimestamp: "2026-03-05T08:32:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-05T08:32:00Z", completionTime: "2026-03-05T10:53:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T10:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-059-0, namespace: "research", creationTimestamp: "2026-03-05T08:32:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-059, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T08:32:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T08:33:00Z", finishedAt: "2026-03-05T10:53:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-060, namespace: "vision", creationTimestamp: "2026-03-05T10:26:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-05T10:26:00Z", completionTime: "2026-03-05T12:54:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T12:54:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-060-0, namespace: "vision", creationTimestamp: "2026-03-05T10:26:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-060, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T10:26:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T10:27:00Z", finishedAt: "2026-03-05T12:54:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-060-1, namespace: "vision", creationTimestamp: "2026-03-05T10:26:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-060, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T10:53:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T10:54:00Z", finishedAt: "2026-03-05T12:54:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-061, namespace: "research", creationTimestamp: "2026-03-05T11:59:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-05T11:59:00Z", completionTime: "2026-03-05T15:18:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T15:18:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-061-0, namespace: "research", creationTimestamp: "2026-03-05T11:59:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-061, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T11:59:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T12:00:00Z", finishedAt: "2026-03-05T15:18:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-062, namespace: "research", creationTimestamp: "2026-03-05T12:29:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-05T12:29:00Z", completionTime: "2026-03-05T15:21:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T15:21:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-062-0, namespace: "research", creationTimestamp: "2026-03-05T12:29:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-062, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T12:29:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T12:30:00Z", finishedAt: "2026-03-05T15:21:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-063, namespace: "research", creationTimestamp: "2026-03-05T12:59:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-05T12:59:00Z", completionTime: "2026-03-05T14:57:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T14:57:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-063-0, namespace: "research", creationTimestamp: "2026-03-05T12:59:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-063, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T12:59:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T13:00:00Z", finishedAt: "2026-03-05T14:57:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-064, namespace: "research", creationTimestamp: "2026-03-05T13:56:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-05T13:56:00Z", completionTime: "2026-03-05T18:33:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T18:33:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-064-0, namespace: "research", creationTimestamp: "2026-03-05T13:56:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-064, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T13:56:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T13:57:00Z", finishedAt: "2026-03-05T18:33:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-065, namespace: "vision", creationTimestamp: "2026-03-05T14:31:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-05T14:31:00Z", completionTime: "2026-03-05T16:35:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T16:35:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-065-0, namespace: "vision", creationTimestamp: "2026-03-05T14:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-065, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T14:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T14:32:00Z", finishedAt: "2026-03-05T16:35:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-065-1, namespace: "vision", creationTimestamp: "2026-03-05T14:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-065, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T14:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T14:32:00Z", finishedAt: "2026-03-05T16:35:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-066, namespace: "research", creationTimestamp: "2026-03-05T15:48:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-05T15:48:00Z", completionTime: "2026-03-06T00:01:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T00:01:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-066-0, namespace: "research", creationTimestamp: "2026-03-05T15:48:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-066, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T15:48:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T15:49:00Z", finishedAt: "2026-03-06T00:01:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-067, namespace: "pretrain", creationTimestamp: "2026-03-05T15:51:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-05T15:51:00Z", completionTime: "2026-03-05T22:38:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T22:38:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-067-0, namespace: "pretrain", creationTimestamp: "2026-03-05T15:51:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-067, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T15:51:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T15:52:00Z", finishedAt: "2026-03-05T22:38:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-067-1, namespace: "pretrain", creationTimestamp: "2026-03-05T15:51:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-067, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T15:51:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T15:52:00Z", finishedAt: "2026-03-05T22:38:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-067-2, namespace: "pretrain", creationTimestamp: "2026-03-05T15:51:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-067, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T16:35:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T16:36:00Z", finishedAt: "2026-03-05T22:38:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-067-3, namespace: "pretrain", creationTimestamp: "2026-03-05T15:51:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-067, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T16:35:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T16:36:00Z", finishedAt: "2026-03-05T22:38:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-068, namespace: "research", creationTimestamp: "2026-03-05T16:08:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-05T16:08:00Z", completionTime: "2026-03-05T19:16:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-05T19:16:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-068-0, namespace: "research", creationTimestamp: "2026-03-05T16:08:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-068, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T16:08:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T16:09:00Z", finishedAt: "2026-03-05T19:16:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-069, namespace: "vision", creationTimestamp: "2026-03-05T17:44:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-05T17:44:00Z", completionTime: "2026-03-06T03:31:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T03:31:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-069-0, namespace: "vision", creationTimestamp: "2026-03-05T17:44:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-069, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T18:33:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T18:34:00Z", finishedAt: "2026-03-06T03:31:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-069-1, namespace: "vision", creationTimestamp: "2026-03-05T17:44:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-069, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T22:38:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T22:39:00Z", finishedAt: "2026-03-06T03:31:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-070, namespace: "research", creationTimestamp: "2026-03-05T19:07:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-05T19:07:00Z", completionTime: "2026-03-06T02:43:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T02:43:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-070-0, namespace: "research", creationTimestamp: "2026-03-05T19:07:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-070, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T19:07:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T19:08:00Z", finishedAt: "2026-03-06T02:43:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-071, namespace: "research", creationTimestamp: "2026-03-05T19:28:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-05T19:28:00Z", completionTime: "2026-03-06T03:53:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T03:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-071-0, namespace: "research", creationTimestamp: "2026-03-05T19:28:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-071, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T19:28:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T19:29:00Z", finishedAt: "2026-03-06T03:53:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-072, namespace: "research", creationTimestamp: "2026-03-05T22:11:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-05T22:11:00Z", completionTime: "2026-03-06T01:58:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T01:58:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-072-0, namespace: "research", creationTimestamp: "2026-03-05T22:11:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-072, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T22:11:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T22:12:00Z", finishedAt: "2026-03-06T01:58:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-073, namespace: "research", creationTimestamp: "2026-03-05T23:41:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-05T23:41:00Z", completionTime: "2026-03-06T05:59:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T05:59:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-073-0, namespace: "research", creationTimestamp: "2026-03-05T23:41:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-073, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-05T23:41:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-05T23:42:00Z", finishedAt: "2026-03-06T05:59:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-074, namespace: "vision", creationTimestamp: "2026-03-06T01:35:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-06T01:35:00Z", completionTime: "2026-03-06T05:07:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T05:07:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-074-0, namespace: "vision", creationTimestamp: "2026-03-06T01:35:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-074, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T01:35:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T01:36:00Z", finishedAt: "2026-03-06T05:07:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-074-1, namespace: "vision", creationTimestamp: "2026-03-06T01:35:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-074, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T01:35:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T01:36:00Z", finishedAt: "2026-03-06T05:07:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-075, namespace: "research", creationTimestamp: "2026-03-06T02:37:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-06T02:37:00Z", completionTime: "2026-03-06T03:59:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T03:59:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-075-0, namespace: "research", creationTimestamp: "2026-03-06T02:37:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-075, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T02:37:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T02:38:00Z", finishedAt: "2026-03-06T03:59:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-076, namespace: "pretrain", creationTimestamp: "2026-03-06T04:33:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-06T04:33:00Z", completionTime: "2026-03-06T09:37:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T09:37:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-076-0, namespace: "pretrain", creationTimestamp: "2026-03-06T04:33:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-076, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T04:33:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T04:34:00Z", finishedAt: "2026-03-06T09:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-076-1, namespace: "pretrain", creationTimestamp: "2026-03-06T04:33:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-076, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T04:33:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T04:34:00Z", finishedAt: "2026-03-06T09:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-076-2, namespace: "pretrain", creationTimestamp: "2026-03-06T04:33:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-076, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T04:33:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T04:34:00Z", finishedAt: "2026-03-06T09:37:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-076-3, namespace: "pretrain", creationTimestamp: "2026-03-06T04:33:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-076, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T05:07:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T05:08:00Z", finishedAt: "2026-03-06T09:37:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-077, namespace: "research", creationTimestamp: "2026-03-06T07:00:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-06T07:00:00Z", completionTime: "2026-03-06T12:36:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T12:36:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-077-0, namespace: "research", creationTimestamp: "2026-03-06T07:00:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-077, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T07:00:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T07:01:00Z", finishedAt: "2026-03-06T12:36:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-078, namespace: "vision", creationTimestamp: "2026-03-06T09:44:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-06T09:44:00Z", completionTime: "2026-03-06T14:21:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T14:21:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-078-0, namespace: "vision", creationTimestamp: "2026-03-06T09:44:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-078, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T09:44:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T09:45:00Z", finishedAt: "2026-03-06T14:21:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-078-1, namespace: "vision", creationTimestamp: "2026-03-06T09:44:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-078, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T09:44:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T09:45:00Z", finishedAt: "2026-03-06T14:21:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-079, namespace: "research", creationTimestamp: "2026-03-06T11:30:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-06T11:30:00Z", completionTime: "2026-03-06T15:06:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T15:06:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-079-0, namespace: "research", creationTimestamp: "2026-03-06T11:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-079, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T11:30:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T11:31:00Z", finishedAt: "2026-03-06T15:06:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-080, namespace: "research", creationTimestamp: "2026-03-06T13:36:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-06T13:36:00Z", completionTime: "2026-03-06T22:15:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T22:15:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-080-0, namespace: "research", creationTimestamp: "2026-03-06T13:36:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-080, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T13:36:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T13:37:00Z", finishedAt: "2026-03-06T22:15:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-081, namespace: "research", creationTimestamp: "2026-03-06T14:43:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-06T14:43:00Z", completionTime: "2026-03-06T18:10:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T18:10:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-081-0, namespace: "research", creationTimestamp: "2026-03-06T14:43:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-081, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T14:43:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T14:44:00Z", finishedAt: "2026-03-06T18:10:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-082, namespace: "research", creationTimestamp: "2026-03-06T17:17:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-06T17:17:00Z", completionTime: "2026-03-06T19:50:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T19:50:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-082-0, namespace: "research", creationTimestamp: "2026-03-06T17:17:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-082, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T17:17:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T17:18:00Z", finishedAt: "2026-03-06T19:50:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-083, namespace: "vision", creationTimestamp: "2026-03-06T19:33:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-06T19:33:00Z", completionTime: "2026-03-06T20:35:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T20:35:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-083-0, namespace: "vision", creationTimestamp: "2026-03-06T19:33:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-083, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T19:33:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T19:34:00Z", finishedAt: "2026-03-06T20:35:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-083-1, namespace: "vision", creationTimestamp: "2026-03-06T19:33:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-083, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T19:33:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T19:34:00Z", finishedAt: "2026-03-06T20:35:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-084, namespace: "research", creationTimestamp: "2026-03-06T20:21:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-06T20:21:00Z", completionTime: "2026-03-06T23:51:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-06T23:51:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-084-0, namespace: "research", creationTimestamp: "2026-03-06T20:21:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-084, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T20:21:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T20:22:00Z", finishedAt: "2026-03-06T23:51:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-085, namespace: "pretrain", creationTimestamp: "2026-03-06T22:12:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-06T22:12:00Z", completionTime: "2026-03-07T01:47:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T01:47:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-085-0, namespace: "pretrain", creationTimestamp: "2026-03-06T22:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-085, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T22:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T22:13:00Z", finishedAt: "2026-03-07T01:47:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-085-1, namespace: "pretrain", creationTimestamp: "2026-03-06T22:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-085, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T22:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T22:13:00Z", finishedAt: "2026-03-07T01:47:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-085-2, namespace: "pretrain", creationTimestamp: "2026-03-06T22:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-085, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T22:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T22:13:00Z", finishedAt: "2026-03-07T01:47:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-085-3, namespace: "pretrain", creationTimestamp: "2026-03-06T22:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-085, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-06T22:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-06T22:13:00Z", finishedAt: "2026-03-07T01:47:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-086, namespace: "research", creationTimestamp: "2026-03-07T00:39:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-07T00:39:00Z", completionTime: "2026-03-07T04:31:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T04:31:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-086-0, namespace: "research", creationTimestamp: "2026-03-07T00:39:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-086, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T00:39:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T00:40:00Z", finishedAt: "2026-03-07T04:31:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-087, namespace: "vision", creationTimestamp: "2026-03-07T01:01:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-07T01:01:00Z", completionTime: "2026-03-07T03:05:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T03:05:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-087-0, namespace: "vision", creationTimestamp: "2026-03-07T01:01:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-087, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T01:01:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T01:02:00Z", finishedAt: "2026-03-07T03:05:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-087-1, namespace: "vision", creationTimestamp: "2026-03-07T01:01:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-087, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T01:47:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T01:48:00Z", finishedAt: "2026-03-07T03:05:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-088, namespace: "research", creationTimestamp: "2026-03-07T03:07:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-07T03:07:00Z", completionTime: "2026-03-07T04:08:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T04:08:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-088-0, namespace: "research", creationTimestamp: "2026-03-07T03:07:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-088, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T03:07:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T03:08:00Z", finishedAt: "2026-03-07T04:08:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-089, namespace: "research", creationTimestamp: "2026-03-07T04:32:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-07T04:32:00Z", completionTime: "2026-03-07T12:26:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T12:26:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-089-0, namespace: "research", creationTimestamp: "2026-03-07T04:32:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-089, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T04:32:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T04:33:00Z", finishedAt: "2026-03-07T12:26:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-090, namespace: "research", creationTimestamp: "2026-03-07T06:02:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-07T06:02:00Z", completionTime: "2026-03-07T09:36:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T09:36:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-090-0, namespace: "research", creationTimestamp: "2026-03-07T06:02:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-090, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T06:02:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T06:03:00Z", finishedAt: "2026-03-07T09:36:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-091, namespace: "research", creationTimestamp: "2026-03-07T06:45:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-07T06:45:00Z", completionTime: "2026-03-07T11:11:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T11:11:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-091-0, namespace: "research", creationTimestamp: "2026-03-07T06:45:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-091, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T06:45:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T06:46:00Z", finishedAt: "2026-03-07T11:11:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-092, namespace: "vision", creationTimestamp: "2026-03-07T07:23:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-07T07:23:00Z", completionTime: "2026-03-07T12:59:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T12:59:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-092-0, namespace: "vision", creationTimestamp: "2026-03-07T07:23:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-092, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T07:23:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T07:24:00Z", finishedAt: "2026-03-07T12:59:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-092-1, namespace: "vision", creationTimestamp: "2026-03-07T07:23:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-092, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T07:23:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T07:24:00Z", finishedAt: "2026-03-07T12:59:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-093, namespace: "research", creationTimestamp: "2026-03-07T09:42:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-07T09:42:00Z", completionTime: "2026-03-07T17:05:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T17:05:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-093-0, namespace: "research", creationTimestamp: "2026-03-07T09:42:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-093, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T09:42:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T09:43:00Z", finishedAt: "2026-03-07T17:05:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-094, namespace: "pretrain", creationTimestamp: "2026-03-07T11:24:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-07T11:24:00Z", completionTime: "2026-03-07T15:53:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T15:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-094-0, namespace: "pretrain", creationTimestamp: "2026-03-07T11:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-094, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T11:24:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T11:25:00Z", finishedAt: "2026-03-07T15:53:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-094-1, namespace: "pretrain", creationTimestamp: "2026-03-07T11:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-094, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T11:24:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T11:25:00Z", finishedAt: "2026-03-07T15:53:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-094-2, namespace: "pretrain", creationTimestamp: "2026-03-07T11:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-094, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T12:26:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T12:27:00Z", finishedAt: "2026-03-07T15:53:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-094-3, namespace: "pretrain", creationTimestamp: "2026-03-07T11:24:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-094, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T12:59:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T13:00:00Z", finishedAt: "2026-03-07T15:53:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-095, namespace: "research", creationTimestamp: "2026-03-07T12:59:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-07T12:59:00Z", completionTime: "2026-03-07T20:11:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T20:11:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-095-0, namespace: "research", creationTimestamp: "2026-03-07T12:59:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-095, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T12:59:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T13:00:00Z", finishedAt: "2026-03-07T20:11:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-096, namespace: "vision", creationTimestamp: "2026-03-07T14:59:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-07T14:59:00Z", completionTime: "2026-03-07T21:36:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T21:36:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-096-0, namespace: "vision", creationTimestamp: "2026-03-07T14:59:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-096, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T15:53:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T15:54:00Z", finishedAt: "2026-03-07T21:36:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-096-1, namespace: "vision", creationTimestamp: "2026-03-07T14:59:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-096, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T15:53:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T15:54:00Z", finishedAt: "2026-03-07T21:36:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-097, namespace: "research", creationTimestamp: "2026-03-07T15:14:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-07T15:14:00Z", completionTime: "2026-03-07T16:53:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T16:53:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-097-0, namespace: "research", creationTimestamp: "2026-03-07T15:14:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-097, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T15:14:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T15:15:00Z", finishedAt: "2026-03-07T16:53:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-098, namespace: "research", creationTimestamp: "2026-03-07T15:43:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-07T15:43:00Z", completionTime: "2026-03-07T21:07:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-07T21:07:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-098-0, namespace: "research", creationTimestamp: "2026-03-07T15:43:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-098, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T15:43:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T15:44:00Z", finishedAt: "2026-03-07T21:07:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-099, namespace: "research", creationTimestamp: "2026-03-07T17:22:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-07T17:22:00Z", completionTime: "2026-03-08T01:46:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T01:46:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-099-0, namespace: "research", creationTimestamp: "2026-03-07T17:22:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-099, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T17:22:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T17:23:00Z", finishedAt: "2026-03-08T01:46:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-100, namespace: "research", creationTimestamp: "2026-03-07T18:39:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-07T18:39:00Z", completionTime: "2026-03-08T02:34:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T02:34:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-100-0, namespace: "research", creationTimestamp: "2026-03-07T18:39:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-100, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T18:39:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T18:40:00Z", finishedAt: "2026-03-08T02:34:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-101, namespace: "vision", creationTimestamp: "2026-03-07T19:32:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-07T19:32:00Z", completionTime: "2026-03-08T00:56:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T00:56:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-101-0, namespace: "vision", creationTimestamp: "2026-03-07T19:32:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-101, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T19:32:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T19:33:00Z", finishedAt: "2026-03-08T00:56:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-101-1, namespace: "vision", creationTimestamp: "2026-03-07T19:32:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-101, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T21:07:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T21:08:00Z", finishedAt: "2026-03-08T00:56:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-102, namespace: "research", creationTimestamp: "2026-03-07T19:59:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-07T19:59:00Z", completionTime: "2026-03-08T04:59:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T04:59:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-102-0, namespace: "research", creationTimestamp: "2026-03-07T19:59:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-102, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T19:59:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T20:00:00Z", finishedAt: "2026-03-08T04:59:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: pretrain-103, namespace: "pretrain", creationTimestamp: "2026-03-07T20:30:00Z"},
 spec: {parallelism: 4, completions: 4, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-07T20:30:00Z", completionTime: "2026-03-08T10:14:00Z", succeeded: 4, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T10:14:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-103-0, namespace: "pretrain", creationTimestamp: "2026-03-07T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-103, controller: true}]},
 spec: {nodeName: gpu-0, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T21:36:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T21:37:00Z", finishedAt: "2026-03-08T10:14:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-103-1, namespace: "pretrain", creationTimestamp: "2026-03-07T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-103, controller: true}]},
 spec: {nodeName: gpu-2, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T21:36:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T21:37:00Z", finishedAt: "2026-03-08T10:14:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-103-2, namespace: "pretrain", creationTimestamp: "2026-03-07T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-103, controller: true}]},
 spec: {nodeName: gpu-4, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-08T00:56:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-08T00:57:00Z", finishedAt: "2026-03-08T10:14:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: pretrain-103-3, namespace: "pretrain", creationTimestamp: "2026-03-07T20:30:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: pretrain-103, controller: true}]},
 spec: {nodeName: gpu-5, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-08T00:56:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-08T00:57:00Z", finishedAt: "2026-03-08T10:14:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-104, namespace: "research", creationTimestamp: "2026-03-07T21:37:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-07T21:37:00Z", completionTime: "2026-03-08T03:03:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T03:03:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-104-0, namespace: "research", creationTimestamp: "2026-03-07T21:37:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-104, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T21:37:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T21:38:00Z", finishedAt: "2026-03-08T03:03:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: vision-105, namespace: "vision", creationTimestamp: "2026-03-07T22:55:00Z"},
 spec: {parallelism: 2, completions: 2, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]}}},
 status: {startTime: "2026-03-07T22:55:00Z", completionTime: "2026-03-08T12:04:00Z", succeeded: 2, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T12:04:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-105-0, namespace: "vision", creationTimestamp: "2026-03-07T22:55:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-105, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-08T04:01:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-08T04:02:00Z", finishedAt: "2026-03-08T12:04:00Z"}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: vision-105-1, namespace: "vision", creationTimestamp: "2026-03-07T22:55:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: vision-105, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 64, nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-08T06:21:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-08T06:22:00Z", finishedAt: "2026-03-08T12:04:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-106, namespace: "research", creationTimestamp: "2026-03-07T23:20:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]}}},
 status: {startTime: "2026-03-07T23:20:00Z", completionTime: "2026-03-08T03:09:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T03:09:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-106-0, namespace: "research", creationTimestamp: "2026-03-07T23:20:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-106, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 8, nvidia.com/gpu: 1}}}]},
 status: {phase: Succeeded, startTime: "2026-03-07T23:20:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-07T23:21:00Z", finishedAt: "2026-03-08T03:09:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-107, namespace: "research", creationTimestamp: "2026-03-08T02:09:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-08T02:09:00Z", completionTime: "2026-03-08T04:29:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T04:29:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-107-0, namespace: "research", creationTimestamp: "2026-03-08T02:09:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-107, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-08T02:09:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-08T02:10:00Z", finishedAt: "2026-03-08T04:29:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-108, namespace: "research", creationTimestamp: "2026-03-08T02:12:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-08T02:12:00Z", completionTime: "2026-03-08T04:01:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T04:01:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-108-0, namespace: "research", creationTimestamp: "2026-03-08T02:12:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-108, controller: true}]},
 spec: {nodeName: gpu-3, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-08T02:12:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-08T02:13:00Z", finishedAt: "2026-03-08T04:01:00Z"}}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: research-109, namespace: "research", creationTimestamp: "2026-03-08T04:31:00Z"},
 spec: {parallelism: 1, completions: 1, template: {spec: {restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]}}},
 status: {startTime: "2026-03-08T04:31:00Z", completionTime: "2026-03-08T06:21:00Z", succeeded: 1, conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-08T06:21:00Z"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: research-109-0, namespace: "research", creationTimestamp: "2026-03-08T04:31:00Z", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: research-109, controller: true}]},
 spec: {nodeName: gpu-1, restartPolicy: Never, schedulerName: default-scheduler, containers: [{name: main, resources: {requests: {cpu: 16, nvidia.com/gpu: 2}}}]},
 status: {phase: Succeeded, startTime: "2026-03-08T04:31:00Z", containerStatuses: [{name: main, state: {terminated: {exitCode: 0, startedAt: "2026-03-08T04:32:00Z", finishedAt: "2026-03-08T06:21:00Z"}}}]}}
