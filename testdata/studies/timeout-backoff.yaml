# Sweeps the readiness timeout and backoff. A short timeout evicts gangs whose pods are still
# starting; a long one leaves GPUs idle. Every pair gets the same arrivals, for three seeds.
apiVersion: gangplan/v1
kind: Study
name: timeout and backoff
scenario: ../scenarios/readiness.yaml
matrix:
  waitForPodsReady.timeout: [1m, 3m, 10m, 30m]
  waitForPodsReady.requeuingStrategy.backoffBaseSeconds: [10, 60, 300]
  seed: 1..3
metrics: [requeues, gpu_hours.held, wait.p95_seconds]
