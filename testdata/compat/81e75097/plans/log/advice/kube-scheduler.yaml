# gangplan has changed nothing in your cluster. Review these lines before you use them.

# Pack pods onto the fullest nodes, so that whole nodes stay free for large pods.
# This is a part of a configuration. Copy its scoringStrategy into the same profile of yours, keep all
# else, and restart kube-scheduler. Running pods stay where they are.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- schedulerName: "default-scheduler"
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
# Put back the scoringStrategy that your file had, or remove it if it had none.
# Then restart kube-scheduler.
# written by gangplan, sha256:cde3b55cf3bb81a2bd96bf6189c2b2198852293c50e620c391f98511c269e6af
