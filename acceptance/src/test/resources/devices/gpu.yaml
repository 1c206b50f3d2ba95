apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: node1-gpus}
spec:
  driver: gpu.example.com
  nodeName: node1
  pool: {name: node1, resourceSliceCount: 1}
  devices:
  - {name: small, capacity: {memory: {value: 8Gi}}}
  - {name: big, capacity: {memory: {value: 80Gi}}}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: gpu.example.com}
spec:
  selectors:
  - cel: {expression: device.driver == "gpu.example.com"}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: big-gpu}
spec:
  spec:
    devices:
      requests:
      - name: gpu
        exactly:
          deviceClassName: gpu.example.com
          selectors:
          - cel: {expression: 'device.capacity["gpu.example.com"].memory.isGreaterThan(quantity("40Gi"))'}
---
apiVersion: v1
kind: Pod
metadata: {name: gpu-user}
spec:
  terminationGracePeriodSeconds: 1
  resourceClaims: [{name: gpu, resourceClaimTemplateName: big-gpu}]
  containers:
  - name: with
    image: busybox:1.36
    command: [sh, -c, &report 'trap exit TERM; echo ${GPU:-none} $(head -c 1 /dev/gpu >/dev/null 2>&1 && echo device); sleep 600 & wait']
    resources: {claims: [{name: gpu}]}
  - name: without
    image: busybox:1.36
    command: [sh, -c, *report]
