# Covers admission, binding, readiness and placement together: 2,696 jobs, mostly gangs, over ten
# days on 512 GPUs, with two queues in a cohort, pods that never become ready and a failing node.
# The synthetic trace came from the llm mix (seed 2024, keeping one single-pod job in six) and is
# frozen, so changes to the generator do not affect it.
apiVersion: gangplan/v1
kind: Scenario
name: gang-rich
infer: false
cluster: {synthetic: {racks: 8, hosts: 8, gpus: 8}}
workload: {trace: {file: traces/gang-rich.csv.gz, sha256: 8b2740ee1e0b3f4e4eef67a06fe3c5cdf1b95ab0752952981da991f009be9655}}
queues:
- {name: research, cohort: lab, quota: {gpu: 320}}
- {name: prod, cohort: lab, quota: {gpu: 192}, preemption: {reclaimWithinCohort: Any, withinClusterQueue: LowerPriority}}
waitForPodsReady: {timeout: 10m, requeuingStrategy: {backoffLimitCount: 5}}
notice: {after: 2h, action: restart}
events:
- {at: 2d, node: host-17, do: down}
- {at: 3d, node: host-17, do: up}
topologyMode: preferred
policies:
- {name: per-pod, profile: pack}
- gang
- gang-topology
