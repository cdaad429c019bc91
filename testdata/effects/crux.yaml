# Crux (SIGCOMM '24), its example of two jobs under two switches: GPT on eight whole hosts, four
# under each switch, and BERT on four GPUs of each of four hosts, two under each. Hosts of eight
# A100 with four ports of 200 Gb; the rings of both jobs leave a switch over one path of the
# fabric, which is as fast as half a host's ports. Published: an iteration of GPT takes 1.53 s alone
# and 1.70 s beside BERT, and BERT's throughput falls by 7.7 %. How much of a step each job
# communicates is not published; the gradients here make 0.80 s of GPT's 1.53 s and 0.072 s of
# 0.5 s of BERT's, with which both effects come out: a consistency check, not a prediction.
apiVersion: gangplan/v1
kind: Scenario
name: Crux
cluster: {levels: [switch, host], synthetic: {switches: 2, hosts: 6, gpus: 8, gpuModel: a100}}
fabric:
  profile: custom
  domainBusGBps: 235
  nics: 4
  nicGBps: 25
  levels: {switch: {oversubscription: 12}}
workload:
  jobs:
  - id: gpt
    steps: 1000
    model: {gradientGB: 20.317, compute: 730ms, overlap: 0}
    podSets:
    - {name: p0, gpusPerPod: 8, node: host-00}
    - {name: p1, gpusPerPod: 8, node: host-01}
    - {name: p2, gpusPerPod: 8, node: host-02}
    - {name: p3, gpusPerPod: 8, node: host-03}
    - {name: p4, gpusPerPod: 8, node: host-06}
    - {name: p5, gpusPerPod: 8, node: host-07}
    - {name: p6, gpusPerPod: 8, node: host-08}
    - {name: p7, gpusPerPod: 8, node: host-09}
  - id: bert
    steps: 3300
    model: {gradientGB: 1.931, compute: 427.6ms, overlap: 0}
    podSets:
    - {name: p0, gpusPerPod: 4, node: host-04}
    - {name: p1, gpusPerPod: 4, node: host-05}
    - {name: p2, gpusPerPod: 4, node: host-10}
    - {name: p3, gpusPerPod: 4, node: host-11}
policies: [per-pod]
