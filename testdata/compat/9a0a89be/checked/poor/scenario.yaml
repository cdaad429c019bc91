apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {hosts: 12, gpus: 8}}
workload: {trace: ../../jobs.csv, start: warm, rules: [{when: {queue: llm}, set: {queue: llm}}, {when: {queue: speech}, set: {queue: others}}, {when: {queue: vision}, set: {queue: vision}}]}
policies:
  - {name: gang}
queues:
  - {name: others, quota: {gpu: 96}}
  - {name: llm, quota: {gpu: 48}}
  - {name: vision, quota: {gpu: 32}}
assumed: ['guessed: the quotas are peaks of recorded use that backtest has found, not the site''s own limits']
scale:
  quotas: proportional
record:
  match:
    policy: gang
    nodes: 12
    error: 2.0914
    recorded: {max: 1d12h5m, mean: 3h11m30s150ms, p50: 5m, p90: 10h54m, p95: 19h19m, p99: 1d9h15m}
    simulated: {max: 1d12h7m, mean: 2h35m42s948ms, p50: 0s, p90: 10h10m, p95: 14h45m, p99: 1d2h1m}
    baseline: {max: 1d12h7m, mean: 2h35m42s948ms, p50: 0s, p90: 10h10m, p95: 14h45m, p99: 1d2h1m}
correction:
  policy: gang
  factors: {all: {mean: 1.1632, p90: 1.0595}}
# written by gangplan, sha256:bae33e85ed94d0b28287ccbdcd5b3965321603e601c5c4da4d6f88c1e22d2afb (backtest)
