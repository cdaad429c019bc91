apiVersion: kueue.x-k8s.io/v1beta1
kind: WorkloadPriorityClass
metadata: {name: urgent}
value: 1000
description: goes first
# written by gangplan, sha256:db662bbe17bce872cfb9b8cf9cf1932a5881c2b685750f35c0f7a494cd6bda6d
