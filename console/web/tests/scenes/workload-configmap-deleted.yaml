finding:
  code: MissingConfigMap
  object: Deployment/web
  cause: 'ConfigMap settings, .* the next start will fail'
  change: ConfigMap/settings
await: [deployment/web, --for=condition=Available]
change:
  user: alice
  kubectl: [delete, configmap/settings]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {color: blue}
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
          command: [sleep, '3600']
          envFrom: [{configMapRef: {name: settings}}]
