# The demo on ten draws of its jobs.
apiVersion: gangplan/v1
kind: Study
name: demo
scenario: ../scenarios/demo.yaml
matrix:
  seed: 1..10
metrics: [delay.work_seconds, delay.job_seconds, step_slowdown.mean, requeues]
keep: summary
