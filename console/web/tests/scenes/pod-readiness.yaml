finding:
  code: ReadinessProbe
  object: Deployment/web
  cause: 'GET /ready on port 8081'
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
          command: [httpd, -f, -p, '8080']
          readinessProbe: {httpGet: {path: /ready, port: 8081}, periodSeconds: 2, failureThreshold: 1}
