# A small cluster whose demand is drawn from the seed: 300 jobs of a mix of sizes that keep
# 80 % of eight nodes busy for two days, and a third day to finish.
apiVersion: gangplan/v1
kind: Scenario
name: office
cluster: {synthetic: {racks: 2, hosts: 4, gpus: 8}}
workload: {synthetic: {mix: deep-learning, jobs: 300, load: 0.8}, start: empty}
policies: [gang, gang-topology]
until: 3d
infer: false
