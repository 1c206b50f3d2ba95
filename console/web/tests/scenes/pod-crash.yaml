finding:
  code: CrashLoop
  object: Deployment/web
  cause: 'keeps exiting with code 3: DB_URL is not set'
  change: Deployment/web
await: [deployment/web, --for=condition=Available]
change:
  user: alice
  kubectl: [set, env, deployment/web, DB_URL-]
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
          command: [sh, -c, 'test -n "$DB_URL" && exec sleep 3600; echo DB_URL is not set; exit 3']
          env: [{name: DB_URL, value: db}]
          terminationMessagePolicy: FallbackToLogsOnError
