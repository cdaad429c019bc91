apiVersion: v1
kind: ConfigMap
metadata: {name: volcano-scheduler-configmap, namespace: volcano-system}
data:
  volcano-scheduler.conf: |
    actions: "enqueue, allocate, reclaim, shuffle"
    tiers:
    - plugins:
      - {name: gang, enablePreemptable: false, enableJobOrder: true}
      - {name: sla, arguments: {sla-waiting-time: 1h}}
    - plugins:
      - {name: proportion}
      - name: binpack
        arguments:
          binpack.resources: nvidia.com/gpu, example.com/absent
          binpack.resources.nvidia.com/gpu: 5
          nested: {a: b}
---
{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: root}, spec: {weight: 1}}
---
{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: default}, spec: {parent: root}}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: Queue
metadata: {name: research}
spec: {weight: 3, reclaimable: false, capability: {nvidia.com/gpu: 28, cpu: 0, memory: 3Ti}}
---
apiVersion: topology.volcano.sh/v1alpha1
kind: HyperNode
metadata: {name: left}
spec: {tier: 1, tierName: rack, members: [{type: Node, selector: {regexMatch: {pattern: ^a}}}]}
---
apiVersion: topology.volcano.sh/v1alpha1
kind: HyperNode
metadata: {name: right}
spec:
  tier: 1
  members:
  - {type: Node, selector: {labelMatch: {matchLabels: {row: b}}}}
  - {type: Node, selector: {exactMatch: {name: b2}}}
---
apiVersion: topology.volcano.sh/v1alpha1
kind: HyperNode
metadata: {name: top}
spec:
  tier: 2
  members:
  - {type: HyperNode, selector: {exactMatch: {name: left}}}
  - {type: HyperNode, selector: {exactMatch: {name: right}}}
