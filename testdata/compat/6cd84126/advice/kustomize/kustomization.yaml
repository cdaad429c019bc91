# Copy this folder beside your kustomization.yaml, and list it there under components. Kustomize
# skips a patch whose target it does not find, so read kubectl diff -k.
#
# Remove the capability of the queues, so that each can use what the others do not. Before the undo,
# end the waiting jobs that exceed the old limit of their queue. Such a job stays Inqueue and counts
# against its queue, so it blocks all others there.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      group: scheduling.volcano.sh
      kind: Queue
      name: vision
    patch: |
      kind: Queue
      metadata:
        name: vision
      spec:
        capability:
          nvidia.com/gpu: null
  - target:
      group: scheduling.volcano.sh
      kind: Queue
      name: speech
    patch: |
      kind: Queue
      metadata:
        name: speech
      spec:
        capability:
          nvidia.com/gpu: null
# written by gangplan, sha256:fd37d3380d47508b41cbd1abf817bf1a807f6a37a58236f52c5346ccd87d5987
