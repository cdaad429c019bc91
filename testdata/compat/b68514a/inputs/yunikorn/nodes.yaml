apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: a1}, status: &s {allocatable: {cpu: 128, memory: 1Ti, nvidia.com/gpu: 8}}}
- {apiVersion: v1, kind: Node, metadata: {name: a2}, status: *s}
- {apiVersion: v1, kind: Node, metadata: {name: b1, labels: {row: b}}, status: *s}
- {apiVersion: v1, kind: Node, metadata: {name: b2}, status: *s}
