# Init containers run one after another, then a sidecar beside the main container. Hooks run after its start and before its
# end; the sidecar ends last.
# $ kubectl get pod order --no-headers | tr -s ' '
# ~ order 2/2 Running
# $ kubectl delete pod order --wait=false >&2; ./dev node 1 cat /var/lib/order/all | tr '\n' ' '
# > first second beside main hook ending main-ended beside-ended
apiVersion: v1
kind: Pod
metadata: {name: order}
spec:
  nodeSelector: {kubernetes.io/hostname: node1}
  volumes: [{name: notes, hostPath: {path: /var/lib/order, type: DirectoryOrCreate}}]
  initContainers:
  - name: first
    image: busybox:1
    command: [sh, -c, "sleep 1; echo first > /notes/all"]
    volumeMounts: &notes [{name: notes, mountPath: /notes}]
  - {name: second, image: busybox:1, command: [sh, -c, "echo second >> /notes/all"], volumeMounts: *notes}
  - name: beside
    image: busybox:1
    restartPolicy: Always
    command: [sh, -c, "trap 'echo beside-ended >> /notes/all; exit' TERM; sleep 1; echo beside >> /notes/all; touch /tmp/up;
      while :; do sleep 0.1; done"]
    startupProbe: {exec: {command: [test, -e, /tmp/up]}, periodSeconds: 1, timeoutSeconds: 60, failureThreshold: 60}
    volumeMounts: *notes
  containers:
  - name: main
    image: busybox:1
    command: [sh, -c, "trap 'echo main-ended >> /notes/all; exit' TERM; echo main >> /notes/all; while :; do sleep 0.1; done"]
    lifecycle:
      postStart: {exec: {command: [sh, -c, "until grep main /notes/all; do sleep 0.1; done; echo hook >> /notes/all"]}}
      preStop: {exec: {command: [sh, -c, "echo ending >> /notes/all"]}}
    volumeMounts: *notes
