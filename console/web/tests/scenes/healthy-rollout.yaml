finding: none
await: [deployment/web, '--for=jsonpath={.status.readyReplicas}=1']
change:
  user: alice
  kubectl: [set, env, deployment/web, VERSION=2]
  await: [deployment/web, '--for=jsonpath={.status.replicas}=2']
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  minReadySeconds: 500
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - name: main
          image: busybox:1.36
          command: [sleep, '3600']
