# Another tenant's application. It needs the scheduler, the main controllers, and volumes, rules and DNS on every node.
apiVersion: v1
kind: ConfigMap
metadata: {name: NAME}
data: {index.html: page of NAME}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {kubernetes.io/os: linux}
      volumes: [{name: page, configMap: {name: NAME}}]
      containers:
      - name: c
        image: busybox:1
        command: [httpd, -f, -h, /page]
        volumeMounts: [{name: page, mountPath: /page/index.html, subPath: index.html}]
        readinessProbe: {httpGet: {port: 80}, periodSeconds: 2, failureThreshold: 30}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {type: NodePort, selector: {app: NAME}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {worker: NAME}}
  template:
    metadata: {labels: {worker: NAME}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: c, image: "busybox:1", command: [sleep, "3600"]}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: NAME}
spec:
  serviceName: NAME
  selector: {matchLabels: {database: NAME}}
  template:
    metadata: {labels: {database: NAME}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: c, image: "busybox:1", command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: NAME}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: "busybox:1", command: ["true"]}]}
