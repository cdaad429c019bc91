# The made-up site of .ci/kueue-first. It has no Kueue, and its teams have the namespaces lab and vision.

def node($name; $labels; $resources): {
  apiVersion: "v1", kind: "Node",
  metadata: {name: $name, labels: ({"kubernetes.io/hostname": $name, "kubernetes.io/os": "linux"} + $labels)},
  status: (({cpu: "128", memory: "1Ti", pods: "110"} + $resources) as $all |
    {capacity: $all, allocatable: $all, conditions: [{type: "Ready", status: "True"}]})
};

def gpu_node($name; $pool): node($name; {pool: $pool}; {"nvidia.com/gpu": "8", "rdma/ib": "8", "hugepages-2Mi": "8Gi"});

# The pools a and b have three nodes of 8 GPUs each, and n5 is reserved. The node c0 has no GPUs.
def nodes:
  gpu_node("n0", "n1", "n2"; "a"),
  gpu_node("n3", "n4"; "b"),
  (gpu_node("n5"; "b") | .spec.taints = [{key: "reserved", effect: "NoSchedule"}]),
  node("c0"; {pool: "cpu"}; {});

def priority_class: {apiVersion: "scheduling.k8s.io/v1", kind: "PriorityClass", metadata: {name: "urgent"}, value: 1000};

def resource_quota: {
  apiVersion: "v1", kind: "ResourceQuota", metadata: {name: "gpus", namespace: "vision"},
  spec: {hard: {"requests.nvidia.com/gpu": "16"}}
};

# A pod that got its node in an hour of the log, and ran for an hour.
def pod($namespace; $owner; $name; $node; $hour):
  def at($hours): "2026-11-02T00:00:00Z" | fromdate + ($hour + $hours) * 3600 | todate;
  {
    apiVersion: "v1", kind: "Pod",
    metadata: {
      name: "\($owner.name)-\($name)", namespace: $namespace, creationTimestamp: at(0),
      ownerReferences: [$owner + {uid: $owner.name, controller: true}]
    },
    spec: {
      schedulerName: "default-scheduler", nodeName: $node,
      containers: [{name: "main", image: "train", resources: {limits: {"nvidia.com/gpu": "8"}}}]
    },
    status: {
      phase: "Succeeded", startTime: at(0), conditions: [{type: "PodScheduled", status: "True", lastTransitionTime: at(0)}],
      containerStatuses: [{name: "main", state: {terminated: {exitCode: 0, startedAt: at(0), finishedAt: at(1)}}}]
    }
  };

# For a week, lab runs a PyTorchJob of two nodes every four hours, and vision runs a Job of one node.
def pods:
  range(0; 168; 4) as $hour |
  ({apiVersion: "kubeflow.org/v1", kind: "PyTorchJob", name: "train-\($hour)"} as $job |
    pod("lab"; $job; "master-0"; "n0"; $hour), pod("lab"; $job; "worker-0"; "n1"; $hour)),
  pod("vision"; {apiVersion: "batch/v1", kind: "Job", name: "tune-\($hour)"}; "0"; "n2"; $hour);

def list(objects): {apiVersion: "v1", kind: "List", items: [objects]};

# The dumps of three variants of the site.
def plain: list(nodes, pods);
def limited: list(nodes, pods, resource_quota);
def priorities:
  list(nodes, priority_class, (pods | select(.metadata.namespace == "vision").spec += {priorityClassName: "urgent", priority: 1000}));
