finding:
  code: LivenessProbe
  object: Pod/web
  cause: 'liveness probe .TCP port 8081'
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: main
      image: busybox:1.36
      command: [sleep, '3600']
      livenessProbe: {tcpSocket: {port: 8081}, periodSeconds: 2}
