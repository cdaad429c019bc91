partitions:
- name: default
  nodesortpolicy: {type: binpacking, resourceweights: {nvidia.com/gpu: 4, vcore: 1}}
  queues:
  - name: root
    submitacl: "*"
    queues:
    - name: Lab
      resources: {max: {nvidia.com/gpu: 24}}
      queues:
      - name: vision_team
        maxapplications: 5
        properties: {priority.offset: "10", preemption.delay: 10s}
        resources: {guaranteed: {nvidia.com/gpu: 16, vcore: 200500m}}
    - name: default
