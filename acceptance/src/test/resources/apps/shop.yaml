# Front end and back end, configured by a map and a secret, scaled by a budgeted autoscaler, backed up at night.
# $ kubectl wait deployment --all --for=condition=Available --timeout=60s
# ~ deployment.apps/front condition met
# $ kubectl create job now --from=cronjob/backup; kubectl wait job/now --for=condition=Complete --timeout=60s
# ~ job.batch/now condition met
apiVersion: v1
kind: ConfigMap
metadata: {name: shop}
data: {BACK: http://back}
---
apiVersion: v1
kind: Secret
metadata: {name: shop}
stringData: {PASSWORD: secret}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: front}
spec:
  replicas: 2
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec: {containers: [{name: front, image: nginx, envFrom: [{configMapRef: {name: shop}}, {secretRef: {name: shop}}], resources: {requests: {cpu: 100m}}}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: back}
spec:
  selector: {matchLabels: {app: back}}
  template:
    metadata: {labels: {app: back}}
    spec: {containers: [{name: back, image: nginx, readinessProbe: {httpGet: {path: /, port: 80}}}]}
---
apiVersion: v1
kind: Service
metadata: {name: back}
spec: {selector: {app: back}, ports: [{port: 80}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: front}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: front}
  minReplicas: 2
  maxReplicas: 5
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup}
spec:
  schedule: "0 3 * * *"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: b, image: busybox, command: [date]}]}}}}
