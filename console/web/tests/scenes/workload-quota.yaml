finding:
  code: QuotaExceeded
  object: Deployment/web
  cause: 'would exceed ResourceQuota small'
  change: Deployment/web
await: [resourcequota/small, '--for=jsonpath={.status.used.pods}=0']
change:
  user: alice
  kubectl: [scale, deployment/web, --replicas=1]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: small}
spec: {hard: {pods: '0'}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - name: main
          image: busybox:1.36
          command: [sleep, '3600']
