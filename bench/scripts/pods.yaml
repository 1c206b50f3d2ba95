# The workload of ./dev bench pods, for one node. The script replaces NODE with its name.
apiVersion: v1
kind: Service
metadata: {name: NODE}
spec: {selector: {app: NODE}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: NODE}
spec:
  replicas: 0
  selector: {matchLabels: {app: NODE}}
  template:
    metadata: {labels: {app: NODE}}
    spec:
      nodeName: NODE
      containers:
      - name: main
        image: busybox:1.36
        # It exits on SIGTERM, so that a deletion does not measure the grace period.
        command: [sh, -c, "trap 'exit 0' TERM; sleep 86400 & wait"]
        resources: {requests: {cpu: 5m, memory: 8Mi}, limits: {memory: 64Mi}}
