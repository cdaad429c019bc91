#!/bin/sh
# gangplan has changed nothing in your cluster. Review these lines before you use them.

# Let every queue borrow the quota that the others do not use.
# Put all ClusterQueues into one cohort, and remove their borrowingLimit and lendingLimit. Jobs that
# have borrowed keep running after an undo.

# Turn on Kueue's topology-aware scheduling, which admits a job only with a node for every pod.
# Have a Topology with the node labels of the levels zone, rack, kubernetes.io/hostname, and name it
# in spec.topologyName of every ResourceFlavor. Each ClusterQueue must have a single resource group,
# and each flavor must have nodes, all with these labels. Otherwise Kueue stops admitting jobs.

printf '%s\n' 'This script changes nothing. This scenario does not record the cluster'\''s objects, so the advice is in words. For a script, run `gangplan cluster dump --out dump` and `gangplan cluster import dump --out today`, and ask for advice on today/scenario.yaml.' >&2
exit 1
# written by gangplan, sha256:c11904cf41ae5517e41b0ef0902210747d8e49f9b0ac54cfb29885c536c815ff
