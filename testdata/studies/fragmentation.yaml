# The fragmentation study as it was published: five workloads, six scorers, ten seeds.
# `gangplan fragmentation --data DIR` runs it on the openb lists in DIR.
apiVersion: gangplan/v1
kind: FragmentationStudy
name: fragmentation
workloads: [default, cpu100, gpushare40, gpuspec10, multigpu20]  # openb_pod_list_NAME.csv
scorers: [random, dot-product, gpu-clustering, gpu-packing, best-fit, fgd]
seeds: {first: 42, count: 10}
load: 1.3  # requested GPUs over capacity; 0 keeps the list unchanged
