# Covers dependencies, begin times, array limits and cancellations, on one host of 8 GPUs.
#
# The tasks run two at a time, from 0 to 2h, and train follows them until 3h. The user of impatient
# gives up after 30m of waiting, which cancels after-impatient too. late is held until 2h30m, and then
# waits 30m for train. Holds are no waits, so the waits are 30m twice and 0 otherwise.
apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {racks: 1, hosts: 1, gpus: 8}}
timing: instant
workload:
  jobs:
  - {id: task, count: 4, arrayLimit: 2, duration: 1h, gpus: 1}
  - {id: train, duration: 1h, gpus: 8, afterJobs: [{job: task, kind: afterok}]}
  - {id: late, duration: 1h, gpus: 8, beginAfter: 150m}
  - {id: impatient, submit: 10m, duration: 1h, gpus: 8, cancelAfter: 30m}
  - {id: after-impatient, submit: 10m, duration: 1h, gpus: 1, afterJobs: [{job: impatient, kind: afterok}]}
policies: [gang, backfill, volcano, yunikorn]
