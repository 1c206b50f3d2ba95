# Hooks by HTTP, and the image's stop signal: the pod ends when its probe has failed, and its logs stay.
# $ kubectl logs hooked -c web | grep kube-lifecycle | grep -o 'GET /[a-z]*' | tr '\n' ' '
# > GET /started GET /stopping
# $ kubectl logs hooked -c web
# ~ (SIGQUIT) received
# A sidecar's preStop hook begins while the main container still runs.
# $ kubectl logs waits-for-sidecar -c main
# > begun
# $ kubectl patch pod waits-for-sidecar -p '{"spec":{"activeDeadlineSeconds":1}}'; kubectl logs waits-for-sidecar -c main
# ~ the hook has run
# A container whose postStart hook has failed keeps its log and its exit code; the log is its termination message.
# $ kubectl get pod badly-hooked -o jsonpath='{range .status.containerStatuses[0].state.terminated}{.exitCode} {.message}{end}'
# > 7 begun
# $ kubectl logs badly-hooked
# > begun
apiVersion: v1
kind: Pod
metadata: {name: hooked}
spec:
  restartPolicy: Never
  initContainers:
  - name: web
    image: nginx:1
    restartPolicy: Always
    startupProbe: {tcpSocket: {port: 80}, periodSeconds: 1, failureThreshold: 300}
  containers:
  - name: main
    image: busybox:1
    command: [sh, -c, "trap exit TERM; sleep 3600 & wait"]
    livenessProbe: {tcpSocket: {port: 81}, failureThreshold: 1}
    lifecycle:
      postStart: {httpGet: {path: /started, port: 80}}
      preStop: {httpGet: {path: /stopping, port: 80}}
---
apiVersion: v1
kind: Pod
metadata: {name: waits-for-sidecar}
spec:
  terminationGracePeriodSeconds: 120
  volumes: [{name: notes, emptyDir: {}}]
  initContainers:
  - name: beside
    image: busybox:1
    restartPolicy: Always
    command: [sh, -c, "trap exit TERM; sleep 3600 & wait"]
    lifecycle: {preStop: {exec: {command: [touch, /notes/hook]}}}
    volumeMounts: &notes [{name: notes, mountPath: /notes}]
  containers:
  - name: main
    image: busybox:1
    command: [sh, -c, "trap 'until test -e /notes/hook; do sleep 0.1; done; echo the hook has run; exit' TERM; echo begun;
      sleep 3600 & wait"]
    volumeMounts: *notes
---
apiVersion: v1
kind: Pod
metadata: {name: badly-hooked}
spec:
  restartPolicy: Never
  containers:
  - name: c
    image: busybox:1
    command: [sh, -c, "trap 'exit 7' TERM; echo begun; touch /tmp/up; sleep 3600 & wait"]
    lifecycle: {postStart: {exec: {command: [sh, -c, "until test -e /tmp/up; do sleep 0.1; done; exit 1"]}}}
    terminationMessagePolicy: FallbackToLogsOnError
