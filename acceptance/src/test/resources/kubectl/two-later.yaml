apiVersion: v1
kind: ConfigMap
metadata: {name: cm1}
data: {k: v2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: dep1, labels: {app: dep1}}
spec:
  replicas: 2
  selector: {matchLabels: {app: dep1}}
  template:
    metadata: {labels: {app: dep1}}
    spec:
      containers:
      - {name: web, image: nginx:1.16, ports: [{containerPort: 80}]}
