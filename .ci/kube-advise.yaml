# The cluster on which .ci/kube applies the patches of `advise`: two racks of three nodes, and two queues
# that do not borrow.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: kueue-manager-config, namespace: kueue-system}
  data:
    controller_manager_config.yaml: |
      apiVersion: config.kueue.x-k8s.io/v1beta2
      kind: Configuration
      waitForPodsReady: {timeout: 10h}
- {apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: any}}
- apiVersion: v1
  kind: Node
  metadata: {name: n0, labels: {kubernetes.io/hostname: n0, kubernetes.io/os: linux, cloud.provider.com/topology-rack: r0}}
  status: &eight {capacity: {cpu: 128, memory: 1Ti, pods: 110, nvidia.com/gpu: 8}}
- apiVersion: v1
  kind: Node
  metadata: {name: n1, labels: {kubernetes.io/hostname: n1, kubernetes.io/os: linux, cloud.provider.com/topology-rack: r0}}
  status: *eight
- apiVersion: v1
  kind: Node
  metadata: {name: n2, labels: {kubernetes.io/hostname: n2, kubernetes.io/os: linux, cloud.provider.com/topology-rack: r0}}
  status: *eight
- apiVersion: v1
  kind: Node
  metadata: {name: n3, labels: {kubernetes.io/hostname: n3, kubernetes.io/os: linux, cloud.provider.com/topology-rack: r1}}
  status: *eight
- apiVersion: v1
  kind: Node
  metadata: {name: n4, labels: {kubernetes.io/hostname: n4, kubernetes.io/os: linux, cloud.provider.com/topology-rack: r1}}
  status: *eight
- apiVersion: v1
  kind: Node
  metadata: {name: n5, labels: {kubernetes.io/hostname: n5, kubernetes.io/os: linux, cloud.provider.com/topology-rack: r1}}
  status: *eight
- apiVersion: kueue.x-k8s.io/v1beta2
  kind: ClusterQueue
  metadata: {name: a}
  spec:
    namespaceSelector: {}
    queueingStrategy: StrictFIFO
    cohortName: lab
    resourceGroups:
    - coveredResources: [nvidia.com/gpu, cpu, memory]
      flavors:
      - name: any
        resources:
        - {name: nvidia.com/gpu, nominalQuota: 28, borrowingLimit: 0}
        - &cpu {name: cpu, nominalQuota: 1000}
        - &memory {name: memory, nominalQuota: 10Ti}
- apiVersion: kueue.x-k8s.io/v1beta2
  kind: ClusterQueue
  metadata: {name: b}
  spec:
    namespaceSelector: {}
    resourceGroups:
    - coveredResources: [nvidia.com/gpu, cpu, memory]
      flavors: [{name: any, resources: [{name: nvidia.com/gpu, nominalQuota: 20}, *cpu, *memory]}]
- {apiVersion: kueue.x-k8s.io/v1beta2, kind: LocalQueue, metadata: {name: a, namespace: lab}, spec: {clusterQueue: a}}
- {apiVersion: kueue.x-k8s.io/v1beta2, kind: LocalQueue, metadata: {name: b, namespace: lab}, spec: {clusterQueue: b}}
