finding:
  code: MissingSecret
  object: Deployment/web
  cause: 'Secret login, which the volume login refers to, does not exist'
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
      volumes: [{name: login, secret: {secretName: login}}]
      containers:
        - name: main
          image: busybox:1.36
          command: [sleep, '3600']
          volumeMounts: [{name: login, mountPath: /login}]
