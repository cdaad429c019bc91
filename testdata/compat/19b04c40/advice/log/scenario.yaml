# Run it with: gangplan run -f scenario.yaml
apiVersion: gangplan/v1alpha1
kind: Scenario
# Under synthetic, hosts counts per rack and gpus per host. Placement changes a job's speed through
# `fabric` and `workload.models`: see `gangplan fabric profiles` and `gangplan fabric models`.
cluster:
  synthetic: {racks: 1, hosts: 2, gpus: 8}
# `gangplan trace inspect FILE` shows how a trace is read. Under trace,
# `window: {from: 7d, to: 14d}` replays a part of it.
workload:
  trace:
    file: "../../jobs.csv"
  models: llm
  rules:
    - {when: {queue: speech}, set: {queue: others}}
    - {when: {queue: vision}, set: {queue: vision}}
  start: warm
# `instant` starts pods without delay; `kubernetes` has the latencies of a control plane.
timing: instant
# All jobs share one queue unless you add `queues`. `gangplan policies` lists the schedulers.
policies: [{name: gang}]
fabric: h100-ndr
assumed: ['as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)', 'as generated, fabric h100-ndr; a job takes its duration at its best placement', 'timing instant: pods start and stop without delay', 'guessed: the quotas are peaks of recorded use that backtest has found, not the site''s own limits']
queues:
  - {name: others, quota: {gpu: 16}, cohort: "shared"}
  - {name: vision, quota: {gpu: 8}, cohort: "shared"}
scale:
  quotas: proportional
correction:
  policy: gang
  factors: {all: {mean: 1, p90: 1}}
# written by gangplan, sha256:96b5f17170ab08c2bbd77c461ed395ce4998aaf08be2b0249b3ae3598fac0281
