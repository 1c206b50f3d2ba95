finding: none
settles: true
await: [pod/web, --for=condition=Ready]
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
      envFrom: [{configMapRef: {name: settings, optional: true}}]
