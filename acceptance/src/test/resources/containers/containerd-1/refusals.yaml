# containerd 1.x would ignore these fields, so their pods do not run.
# $ kubectl get pod strict-groups -o jsonpath='{.status.phase} {.status.reason}'
# > Failed SupplementalGroupsPolicyNotSupported
# $ kubectl describe pod own-users
# ~ can't set `spec.hostUsers: false`, runtime does not support user namespaces
# $ kubectl get pod image-volume -o jsonpath='{.status.containerStatuses[0].state.waiting.message}'
# ~ does not support image volumes; use containerd 2.1 or later
# $ kubectl get nodes -o jsonpath='{.items[0].status.features}'
# > {"supplementalGroupsPolicy":false}
# $ kubectl delete pod strict-groups own-users image-volume -o name
# ~ pod/image-volume
apiVersion: v1
kind: Pod
metadata: {name: strict-groups}
spec:
  securityContext: {supplementalGroupsPolicy: Strict}
  containers: [{name: c, image: "busybox:1"}]
---
apiVersion: v1
kind: Pod
metadata: {name: own-users}
spec:
  hostUsers: false
  containers: [{name: c, image: "busybox:1"}]
---
apiVersion: v1
kind: Pod
metadata: {name: image-volume}
spec:
  volumes: [{name: v, image: {reference: "busybox:1"}}]
  containers: [{name: c, image: "busybox:1", volumeMounts: [{name: v, mountPath: /v}]}]
