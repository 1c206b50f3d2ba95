# The applications of ./dev bench outages.
apiVersion: v1
kind: ConfigMap
metadata: {name: page}
data: {index.html: page}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: writes}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: writes}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects: [{kind: ServiceAccount, name: default, namespace: default}]
---
# All machines share /mnt. Unlike NFS or CSI, this needs no kernel module and no driver.
apiVersion: v1
kind: PersistentVolume
metadata: {name: shared}
spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, hostPath: {path: /mnt/volume}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: shared}
spec: {accessModes: [ReadWriteOnce], storageClassName: "", resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Service
metadata: {name: spread}
spec: {type: NodePort, selector: {app: spread}, ports: [{port: 80, nodePort: 30080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: spread}
spec:
  replicas: 3
  selector: {matchLabels: {app: spread}}
  template:
    metadata: {labels: {app: spread}}
    spec:
      containers:
      - {name: web, image: "busybox:1.36", command: [httpd, -f, -h, /www], volumeMounts: [{name: www, mountPath: /www}]}
      volumes: [{name: www, configMap: {name: page}}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: spread}}}
---
apiVersion: v1
kind: Service
metadata: {name: single}
spec: {type: NodePort, selector: {app: single}, ports: [{port: 80, nodePort: 30081}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: single}
spec:
  replicas: 1
  selector: {matchLabels: {app: single}}
  template:
    metadata: {labels: {app: single}}
    spec:
      containers:
      - {name: web, image: "busybox:1.36", command: [httpd, -f, -h, /www], volumeMounts: [{name: www, mountPath: /www}]}
      volumes: [{name: www, configMap: {name: page}}]
---
apiVersion: v1
kind: Service
metadata: {name: stateful}
spec: {type: NodePort, selector: {app: stateful}, ports: [{port: 80, nodePort: 30082}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: stateful}
spec:
  replicas: 1
  selector: {matchLabels: {app: stateful}}
  template:
    metadata: {labels: {app: stateful}, annotations: {keelson.dev/fencing: "true"}}
    spec:
      containers:
      - {name: web, image: "busybox:1.36", command: [httpd, -f, -h, /www], volumeMounts: [{name: www, mountPath: /www}]}
      volumes: [{name: www, persistentVolumeClaim: {claimName: shared}}]
