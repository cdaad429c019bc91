#!/bin/sh
# gangplan has changed nothing in your cluster. Review these lines before you use them.
# guessed: the quotas are peaks of recorded use that backtest has found, not the site's own limits
# They apply to the current context of kubectl.
set -eu

# Let every queue borrow the quota that the others do not use.
kubectl patch --type merge --patch '{"spec":{"cohortName":"shared"}}' -- clusterqueues.kueue.x-k8s.io others
kubectl patch --type merge --patch '{"spec":{"cohortName":"shared"}}' -- clusterqueues.kueue.x-k8s.io vision
# written by gangplan, sha256:02d839140d76130872dc367a9998450c8e9b889cedcf996d396dfd94f4f2c31a
