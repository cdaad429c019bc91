apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: n0}, status: &s {allocatable: {cpu: 128, memory: 1Ti, nvidia.com/gpu: 8}}}
- {apiVersion: v1, kind: Node, metadata: {name: n1}, status: *s}
- {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: vision}, spec: {capability: {nvidia.com/gpu: 8}}}
- {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: speech}, spec: {capability: {nvidia.com/gpu: 8}}}
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: volcano-scheduler-configmap
    namespace: volcano-system
    annotations: {meta.helm.sh/release-name: volcano, meta.helm.sh/release-namespace: volcano-system}
  data:
    volcano-scheduler.conf: |
      actions: "enqueue, allocate, backfill"
      tiers:
      - plugins: [{name: priority}, {name: gang}, {name: conformance}]
      - plugins: [{name: drf}, {name: predicates}, {name: proportion}, {name: nodeorder}]
