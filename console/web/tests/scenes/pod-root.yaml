finding:
  code: RunsAsRoot
  object: Pod/web
  cause: 'has runAsNonRoot, but would run as root'
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  terminationGracePeriodSeconds: 0
  securityContext: {runAsNonRoot: true}
  containers:
    - name: main
      image: busybox:1.36
      command: [sleep, '3600']
