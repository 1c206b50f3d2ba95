apiVersion: v1
kind: ConfigMap
metadata: {name: checksum}
data:
  sum: |
    #!/bin/sh
    printf 'Content-Type: text/plain\r\n\r\n'
    head -c 20000000 /dev/zero | sha256sum
---
apiVersion: v1
kind: Service
metadata: {name: checksum}
spec:
  selector: {app: checksum}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: checksum}
spec:
  selector: {matchLabels: {app: checksum}}
  template:
    metadata: {labels: {app: checksum}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: busybox:1.36
          command: [httpd, -f, -p, "8080", -h, /www]
          resources: {requests: {cpu: 40m}, limits: {cpu: 150m}}
          volumeMounts: [{name: script, mountPath: /www/cgi-bin}]
      volumes: [{name: script, configMap: {name: checksum, defaultMode: 0755}}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: checksum}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: checksum}
  minReplicas: 1
  maxReplicas: 3
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]
  behavior: {scaleDown: {stabilizationWindowSeconds: 15}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: load}
spec:
  replicas: 0
  selector: {matchLabels: {app: load}}
  template:
    metadata: {labels: {app: load}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: load
          image: busybox:1.36
          command: [sh, -c, "while sleep 0.2; do wget -q -O - http://checksum/cgi-bin/sum; done"]
