# gangplan has changed nothing in your cluster. Review these lines before you use them.

# Pack pods onto the fullest nodes, so that whole nodes stay free for large pods.
# This is the whole configuration of a second kube-scheduler, for a cluster whose own cannot be configured.
# Its account must be allowed to create and update the Lease below. Each job must then have
# `schedulerName: packing-scheduler` in its pod template; the pods of other jobs are not packed.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
leaderElection: {leaderElect: true, resourceNamespace: kube-system, resourceName: packing-scheduler}
profiles:
- schedulerName: packing-scheduler
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: MostAllocated
        resources:
        - {name: "nvidia.com/gpu", weight: 5}
        - {name: cpu, weight: 1}
        - {name: memory, weight: 1}

# To undo "Pack pods onto the fullest nodes, so that whole nodes stay free for large pods":
# Remove schedulerName from the jobs. Stop the scheduler once no job that names it is left, because
# their pods would stay pending.
# written by gangplan, sha256:0a0cad3168e8de14adf86d7b28a62a5bcac9b9081f7073d856ccbb8ed6b9877f
