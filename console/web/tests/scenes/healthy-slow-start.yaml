finding: none
await: [pod/web, '--for=jsonpath={.status.phase}=Running']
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
      startupProbe: {tcpSocket: {port: 80}, periodSeconds: 10, failureThreshold: 360}
