# The roles that `gangplan cluster dump` needs. guides/cluster.md says how to bind them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: gangplan-dump}
rules:
- {verbs: [list], apiGroups: [""], resources: [nodes, namespaces, pods, limitranges, resourcequotas]}
- {verbs: [get], apiGroups: [""], resources: [configmaps], resourceNames: [volcano-scheduler-configmap, yunikorn-defaults, yunikorn-configs]}
- {verbs: [list], apiGroups: [batch, batch.volcano.sh], resources: [jobs]}
- {verbs: [list], apiGroups: [policy], resources: [poddisruptionbudgets]}
- {verbs: [list], apiGroups: [node.k8s.io], resources: [runtimeclasses]}
- {verbs: [list], apiGroups: [scheduling.k8s.io], resources: [priorityclasses, workloads, podgroups, compositepodgroups]}
- {verbs: [list], apiGroups: [scheduling.x-k8s.io, scheduling.sigs.k8s.io, scheduling.run.ai], resources: [podgroups]}
- {verbs: [list], apiGroups: [scheduling.volcano.sh], resources: [queues, podgroups]}
- {verbs: [list], apiGroups: [topology.volcano.sh], resources: [hypernodes]}
- {verbs: [list], apiGroups: [jobset.x-k8s.io], resources: [jobsets]}
- {verbs: [list], apiGroups: [ray.io], resources: [rayclusters, rayjobs, rayservices]}
- {verbs: [list], apiGroups: [sparkoperator.k8s.io], resources: [sparkapplications]}
- {verbs: [list], apiGroups: [leaderworkerset.x-k8s.io], resources: [leaderworkersets]}
- {verbs: [list], apiGroups: [workload.codeflare.dev], resources: [appwrappers]}
- verbs: [list]
  apiGroups: [resource.k8s.io]
  resources: [deviceclasses, resourceslices, resourceclaims, resourceclaimtemplates]
- verbs: [list]
  apiGroups: [kueue.x-k8s.io]
  resources: [clusterqueues, cohorts, localqueues, resourceflavors, topologies, workloadpriorityclasses, workloads]
- verbs: [list]
  apiGroups: [kubeflow.org]
  resources: [pytorchjobs, tfjobs, xgboostjobs, paddlejobs, jaxjobs, mxjobs, mpijobs]
- verbs: [list]
  apiGroups: [trainer.kubeflow.org]
  resources: [trainjobs, trainingruntimes, clustertrainingruntimes]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: gangplan-dump, namespace: kueue-system}
rules:
- {verbs: [list], apiGroups: [""], resources: [configmaps]}
- {verbs: [list], apiGroups: [apps], resources: [deployments]}
