apiVersion: batch/v1
kind: Job
metadata: {name: train}
spec:
  parallelism: 4
  template:
    metadata: {labels: {queue: root.lab.vision_team}}
    spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: 8}}}]}
