# A database in three pods, each with a disk and a name of its own.
# $ kubectl rollout status statefulset/database --timeout=60s
# ~ 3 pods
# $ kubectl get pvc | grep -c Bound
# > 3
apiVersion: v1
kind: Service
metadata: {name: database}
spec: {clusterIP: None, selector: {app: database}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database}
spec:
  serviceName: database
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: database}}
  template:
    metadata: {labels: {app: database}}
    spec:
      initContainers: [{name: prepare, image: busybox, command: ["true"]}]
      containers: [{name: database, image: postgres, volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: database}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: database}}}
