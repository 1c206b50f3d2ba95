# A pod is resized in place: one container grows, the other shrinks, and the sidecar restarts as its policy says.
# $ kubectl exec resized -c grows -- sh /pod/limits
# > 10000 33554432
# $ kubectl patch pod resized --subresource=resize -p '{"spec":{"initContainers":[{"name":"restarts","resources":{"limits":{"cpu":"400m"}}}],"containers":[{"name":"grows","resources":{"requests":{"cpu":"20m"},"limits":{"cpu":"900m","memory":"128Mi"}}},{"name":"shrinks","resources":{"limits":{"cpu":"100m","memory":"48Mi"}}}]}}' >/dev/null; kubectl get pod resized -o jsonpath='{.status.resources.limits} {.status.containerStatuses[*].restartCount} {.status.initContainerStatuses[*].restartCount} {.status.observedGeneration}{.status.conditions[?(@.type=="PodResizeInProgress")]}'
# > {"cpu":"1400m","memory":"208Mi"} 0 0 1 2
# $ echo $(for each in grows shrinks restarts; do kubectl exec resized -c $each -- sh /pod/limits; done)
# > 90000 134217728 10000 50331648 40000 33554432
# $ kubectl exec resized -c grows -- cat /pod/memory
# > 134217728
# A memory limit is not lowered below the usage. The resize completes when the memory has been freed.
# $ kubectl exec resized -c grows -- dd if=/dev/zero of=/dev/shm/used bs=1M count=40 2>&1
# ~ 40+0 records out
# $ kubectl patch pod resized --subresource=resize -p '{"spec":{"containers":[{"name":"grows","resources":{"limits":{"cpu":"100m","memory":"32Mi"}}}]}}' >/dev/null; kubectl get pod resized -o jsonpath='{.status.conditions[?(@.type=="PodResizeInProgress")].message}'
# ~ attempting to set container "grows" memory limit (33554432) below current usage
# $ kubectl exec resized -c grows -- sh -c 'rm -f /dev/shm/used; sh /pod/limits'
# > 10000 33554432
# A container without limits has those of its pod.
# $ kubectl exec resized-as-a-whole -- sh /pod/limits
# > 20000 67108864
# $ kubectl patch pod resized-as-a-whole --subresource=resize -p '{"spec":{"resources":{"limits":{"cpu":"100m","memory":"96Mi"}}}}' >/dev/null; kubectl exec resized-as-a-whole -- sh /pod/limits
# > 10000 100663296
apiVersion: v1
kind: Pod
metadata:
  name: resized
  annotations:
    limits: |
      cd /sys/fs/cgroup
      echo $(cat cpu.max cpu/cpu.cfs_quota_us 2>/dev/null | cut -d' ' -f1) $(cat memory.max memory/memory.limit_in_bytes 2>/dev/null)
spec:
  terminationGracePeriodSeconds: 1
  volumes:
  - name: pod
    downwardAPI:
      items:
      - {path: limits, fieldRef: {fieldPath: "metadata.annotations['limits']"}}
      - {path: memory, resourceFieldRef: {containerName: grows, resource: limits.memory}}
  initContainers:
  - name: restarts
    image: busybox:1
    command: [sh, -c, "trap exit TERM; sleep 3600 & wait"]
    volumeMounts: [{name: pod, mountPath: /pod}]
    resources: {requests: {cpu: 10m, memory: 8Mi}, limits: {cpu: 100m, memory: 32Mi}}
    restartPolicy: Always
    resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]
  containers:
  - name: grows
    image: busybox:1
    command: [sleep, "3600"]
    volumeMounts: [{name: pod, mountPath: /pod}]
    resources: {requests: {cpu: 10m, memory: 8Mi}, limits: {cpu: 100m, memory: 32Mi}}
  - name: shrinks
    image: busybox:1
    command: [sleep, "3600"]
    volumeMounts: [{name: pod, mountPath: /pod}]
    resources: {requests: {cpu: 10m, memory: 8Mi}, limits: {cpu: 200m, memory: 64Mi}}
---
apiVersion: v1
kind: Pod
metadata:
  name: resized-as-a-whole
  annotations:
    limits: |
      cd /sys/fs/cgroup
      echo $(cat cpu.max cpu/cpu.cfs_quota_us 2>/dev/null | cut -d' ' -f1) $(cat memory.max memory/memory.limit_in_bytes 2>/dev/null)
spec:
  terminationGracePeriodSeconds: 1
  resources: {requests: {cpu: 10m, memory: 8Mi}, limits: {cpu: 200m, memory: 64Mi}}
  volumes: [{name: pod, downwardAPI: {items: [{path: limits, fieldRef: {fieldPath: "metadata.annotations['limits']"}}]}}]
  containers: [{name: c, image: "busybox:1", command: [sleep, "3600"], volumeMounts: [{name: pod, mountPath: /pod}]}]
