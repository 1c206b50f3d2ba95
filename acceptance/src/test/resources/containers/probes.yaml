# Probes of each kind. One that hangs counts as failed, and its container is started again.
# $ kubectl get pod probed -o jsonpath='{.status.containerStatuses[*].ready}'
# > true true
# $ kubectl get --raw /api/v1/nodes/$(kubectl get pod probed -o jsonpath={.spec.nodeName})/proxy/metrics/probes | grep -c '^prober_probe_total{container="web",.*pod="probed",.*result="successful"} [1-9]'
# > 3
# $ kubectl get --raw /api/v1/nodes/$(kubectl get pod probed -o jsonpath={.spec.nodeName})/proxy/metrics | grep -cE '^(kubelet_(pod_start|pleg_relist)_duration_seconds_count|kubelet_(pod_worker|cgroup_manager)_duration_seconds_count.operation_type="(sync|create)".|kubelet_runtime_operations_total.operation_type="run_podsandbox".|kubeproxy_sync_proxy_rules_duration_seconds_count|rest_client_requests_total.code="200",method="GET".) [1-9]'
# > 7
# $ kubectl describe pod unready
# ~ Readiness probe failed: HTTP probe failed with statuscode: 404
# $ kubectl get pod unready --no-headers | tr -s ' '
# ~ unready 0/1 Running
# $ kubectl describe pod hung
# ~ Liveness probe failed: command timed out
# $ kubectl describe pod hung
# ~ Container c failed liveness probe, will be restarted
apiVersion: v1
kind: Pod
metadata: {name: probed}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: web
    image: nginx:1
    ports: [{name: http, containerPort: 80}]
    startupProbe: {tcpSocket: {port: http}, periodSeconds: 1, failureThreshold: 300}
    livenessProbe: {httpGet: {path: /, port: http}, periodSeconds: 1, timeoutSeconds: 60}
    readinessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 1, timeoutSeconds: 60}
  - name: shell
    image: busybox:1
    command: [sh, -c, "sleep 2; touch /tmp/up; exec sleep 3600"]
    readinessProbe: {exec: {command: [cat, /tmp/up]}, periodSeconds: 1, timeoutSeconds: 60}
---
apiVersion: v1
kind: Pod
metadata: {name: unready}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - {name: web, image: "nginx:1", readinessProbe: {httpGet: {path: /nothing, port: 80}, periodSeconds: 1, timeoutSeconds: 60}}
---
apiVersion: v1
kind: Pod
metadata: {name: hung}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: busybox:1
    command: [sleep, "3600"]
    livenessProbe: {exec: {command: [sleep, "3600"]}, timeoutSeconds: 1, periodSeconds: 5, failureThreshold: 2}
