# An image as a read-only volume. Only the container that mounts a missing image waits for it.
# $ kubectl exec image-volume -c c -- ls /v/etc/nginx
# ~ nginx.conf
# $ kubectl exec image-volume -c c -- touch /v/x
# ! Read-only file system
# $ kubectl describe pod image-volume
# ~ Successfully pulled image "nginx"
# $ kubectl get pod image-volume -o jsonpath='{.status.containerStatuses[?(@.name=="lost")].state.waiting.message}'
# ~ Back-off pulling image "there-is-no.invalid/such:1"
apiVersion: v1
kind: Pod
metadata: {name: image-volume}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  volumes:
  - {name: v, image: {reference: nginx, pullPolicy: Always}}
  - {name: lost, image: {reference: "there-is-no.invalid/such:1"}}
  containers:
  - {name: c, image: "busybox:1", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /v}]}
  - {name: lost, image: "busybox:1", volumeMounts: [{name: lost, mountPath: /v}]}
