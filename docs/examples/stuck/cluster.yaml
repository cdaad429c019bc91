# A made-up dump. A job needs all eight nodes, and a notebook has one GPU of the last.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: n0}
  status: &node
    allocatable: {cpu: '96', memory: 900Gi, pods: '110', nvidia.com/gpu: '8'}
    conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T12:00:00Z'}]
- {apiVersion: v1, kind: Node, metadata: {name: n1}, status: *node}
- {apiVersion: v1, kind: Node, metadata: {name: n2}, status: *node}
- {apiVersion: v1, kind: Node, metadata: {name: n3}, status: *node}
- {apiVersion: v1, kind: Node, metadata: {name: n4}, status: *node}
- {apiVersion: v1, kind: Node, metadata: {name: n5}, status: *node}
- {apiVersion: v1, kind: Node, metadata: {name: n6}, status: *node}
- {apiVersion: v1, kind: Node, metadata: {name: n7}, status: *node}
- apiVersion: kubeflow.org/v1
  kind: PyTorchJob
  metadata: {name: train, namespace: lab, uid: train, creationTimestamp: &start '2026-03-02T09:00:00Z'}
  spec:
    pytorchReplicaSpecs:
      Worker:
        replicas: 8
        template:
          spec:
            restartPolicy: Never
            containers: &worker [{name: pytorch, resources: {limits: {nvidia.com/gpu: '8'}}}]
- apiVersion: v1
  kind: Pod
  metadata: {name: notebook, namespace: lab, creationTimestamp: *start}
  spec: {nodeName: n7, containers: [{name: jupyter, resources: {limits: {nvidia.com/gpu: '1'}}}]}
  status: &running
    phase: Running
    startTime: *start
    conditions: [{type: Ready, status: 'True', lastTransitionTime: *start}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: train-0
    namespace: lab
    creationTimestamp: *start
    labels: &role {training.kubeflow.org/replica-type: worker}
    ownerReferences: &job [{apiVersion: kubeflow.org/v1, kind: PyTorchJob, name: train, uid: train, controller: true}]
  spec: {nodeName: n0, restartPolicy: Never, containers: *worker}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata: {name: train-1, namespace: lab, creationTimestamp: *start, labels: *role, ownerReferences: *job}
  spec: {nodeName: n1, restartPolicy: Never, containers: *worker}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata: {name: train-2, namespace: lab, creationTimestamp: *start, labels: *role, ownerReferences: *job}
  spec: {nodeName: n2, restartPolicy: Never, containers: *worker}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata: {name: train-3, namespace: lab, creationTimestamp: *start, labels: *role, ownerReferences: *job}
  spec: {nodeName: n3, restartPolicy: Never, containers: *worker}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata: {name: train-4, namespace: lab, creationTimestamp: *start, labels: *role, ownerReferences: *job}
  spec: {nodeName: n4, restartPolicy: Never, containers: *worker}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata: {name: train-5, namespace: lab, creationTimestamp: *start, labels: *role, ownerReferences: *job}
  spec: {nodeName: n5, restartPolicy: Never, containers: *worker}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata: {name: train-6, namespace: lab, creationTimestamp: *start, labels: *role, ownerReferences: *job}
  spec: {nodeName: n6, restartPolicy: Never, containers: *worker}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata: {name: train-7, namespace: lab, creationTimestamp: *start, labels: *role, ownerReferences: *job}
  spec: {restartPolicy: Never, containers: *worker}
  status:
    phase: Pending
    conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: *start}]
