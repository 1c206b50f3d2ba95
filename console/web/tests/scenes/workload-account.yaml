finding:
  code: MissingServiceAccount
  object: DaemonSet/web
  cause: 'ServiceAccount robot, .* does not exist'
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 0
      serviceAccountName: robot
      containers:
        - name: main
          image: busybox:1.36
          command: [sleep, '3600']
