finding:
  code: ImageNeverPull
  object: Deployment/web
  cause: 'busybox:1.63 is not on the node'
  change: Deployment/web
await: [deployment/web, --for=condition=Available]
change:
  user: alice
  kubectl:
    - patch
    - deployment/web
    - '--patch=spec: {template: {spec: {containers: [{name: main, image: "busybox:1.63", imagePullPolicy: Never}]}}}'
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
