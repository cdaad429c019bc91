# As gang.yaml, but without the gang plugin.
apiVersion: v1
kind: ConfigMap
metadata: {name: volcano-scheduler-configmap, namespace: volcano-system}
data:
  volcano-scheduler.conf: |
    actions: "allocate, backfill"
    tiers:
    - plugins:
      - name: priority
    - plugins:
      - name: predicates
      - name: binpack
        arguments: {binpack.resources: nvidia.com/gpu}
