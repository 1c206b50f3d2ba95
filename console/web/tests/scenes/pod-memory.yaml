finding:
  code: OutOfMemory
  object: Deployment/web
  cause: 'memory limit of 32Mi'
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - name: main
          image: busybox:1.36
          command: [dd, if=/dev/zero, of=/dev/null, bs=128M, count=1]
          resources: {limits: {memory: 32Mi}}
