finding:
  code: RolloutStuck
  object: Deployment/web
  cause: 'The rollout is stuck .* no new pod became available within 5 s'
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  progressDeadlineSeconds: 5
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - name: main
          image: busybox:1.36
          command: [sleep, '3600']
          readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 3600}
