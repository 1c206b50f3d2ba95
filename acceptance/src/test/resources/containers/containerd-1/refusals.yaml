# containerd 1.x would ignore these fields, so their pods do not run.
# $ kubectl get pod refused-groups -o jsonpath='{.status.phase} {.status.reason}'
# > Failed SupplementalGroupsPolicyNotSupported
# $ kubectl describe pod refused-users
# ~ can't set `spec.hostUsers: false`, runtime does not support user namespaces
# $ kubectl get pod refused-volume -o jsonpath='{.status.containerStatuses[0].state.waiting.message}'
# ~ does not support image volumes; use containerd 2.1 or later
# $ kubectl get node node1 -o jsonpath='{.status.features}'
# > {"supplementalGroupsPolicy":false}
# $ kubectl delete pod refused-groups refused-users refused-volume -o name
# ~ pod/refused-volume
apiVersion: v1
kind: Pod
metadata: {name: refused-groups}
spec:
  nodeSelector: {kubernetes.io/hostname: node1}
  securityContext: {supplementalGroupsPolicy: Strict}
  containers: [{name: c, image: "busybox:1"}]
---
apiVersion: v1
kind: Pod
metadata: {name: refused-users}
spec:
  nodeSelector: {kubernetes.io/hostname: node1}
  hostUsers: false
  containers: [{name: c, image: "busybox:1"}]
---
apiVersion: v1
kind: Pod
metadata: {name: refused-volume}
spec:
  nodeSelector: {kubernetes.io/hostname: node1}
  volumes: [{name: v, image: {reference: "busybox:1"}}]
  containers: [{name: c, image: "busybox:1", volumeMounts: [{name: v, mountPath: /v}]}]
