#!/bin/sh
# gangplan has changed nothing in your cluster. Review these lines before you use them.
# guessed: no known topology labels were found, so the cluster is flat: name yours with --levels
# They apply to the current context of kubectl.
set -eu

# Let every queue borrow the quota that the others do not use.
kubectl patch --type merge --patch '{"spec":{"cohortName":"shared"}}' -- clusterqueues.kueue.x-k8s.io vision
kubectl patch --type merge --patch '{"spec":{"cohortName":"shared"}}' -- clusterqueues.kueue.x-k8s.io speech
# written by gangplan, sha256:a8238f8320406c83af833de7bf1939357e1af3711910ba0f2e4e17712baff5c8
