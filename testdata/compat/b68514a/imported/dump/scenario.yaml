apiVersion: gangplan/v1alpha1
kind: Scenario
name: imported
cluster:
  levels: [host]
  nodes:
    - {name: a, gpus: 8, cpu: 8, memory: 64Gi, labels: {env: prod}}
  imported: true
workload:
  trace:
    file: workloads.jsonl
policies:
  - {name: per-pod}
  - {name: gang, podPreemption: "on"}
notModelled: ['limitranges, which the dump was not allowed to list']
# workloads.jsonl sha256:2722a38b1d19473ff2ac7de900fdd4fa1b8593c2f5a7fcbe44096a1f2be50aa2
# written by gangplan, sha256:35227c610ee5bf1796500c66d0f1f1de6c090a7e428dc8e0a02fcf6c2e080936
