#!/bin/sh
# gangplan has changed nothing in your cluster. Review these lines before you use them.

# Let every queue borrow the quota that the others do not use.
# Put all ClusterQueues into one cohort, and remove their borrowingLimit and lendingLimit. Jobs that
# have borrowed keep running after an undo.

printf '%s\n' 'This script changes nothing. This scenario does not record the cluster'\''s objects, so the advice is in words. For a script, run `gangplan cluster dump --out dump` and `gangplan cluster import dump --out today`, and ask for advice on today/scenario.yaml.' >&2
exit 1
# written by gangplan, sha256:816d633003b2e5ec04f436e3ebe3105898c3bf7bbf5ae7f0ef0d3eefe3a3237f
