finding:
  code: ServiceWithoutPods
  object: Service/web
  cause: No pod matches the selector app=wbe; .* has app=web
  change: Service/web
await: [pod/web, --for=condition=Ready]
change:
  user: alice
  kubectl: [patch, service/web, -p, '{"spec": {"selector": {"app": "wbe"}}}']
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  terminationGracePeriodSeconds: 0
  containers: [{name: main, image: 'busybox:1.36', command: [sleep, '3600']}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
