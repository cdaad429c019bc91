# Volcano with gang scheduling. It has no queues, so the queues of a log need no mapping.
apiVersion: v1
kind: ConfigMap
metadata: {name: volcano-scheduler-configmap, namespace: volcano-system}
data:
  volcano-scheduler.conf: |
    actions: "allocate, backfill"
    tiers:
    - plugins:
      - name: priority
      - name: gang
    - plugins:
      - name: predicates
      - name: binpack
        arguments: {binpack.resources: nvidia.com/gpu}
