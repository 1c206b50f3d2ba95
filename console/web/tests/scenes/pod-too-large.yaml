finding:
  code: Unschedulable
  object: Deployment/web
  cause: 'it requests 640 CPUs, and the largest node has'
  change: Deployment/web
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - name: main
          image: busybox:1.36
          command: [sleep, '3600']
          resources: {requests: {cpu: 640}}
