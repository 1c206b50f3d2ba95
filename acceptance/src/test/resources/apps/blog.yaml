# A blog with a disk, a password and a port on every node.
# $ kubectl wait deployment/blog --for=condition=Available --timeout=60s
# ~ condition met
# $ kubectl get service blog -o jsonpath='{.spec.ports[0].nodePort}' | grep -c '^3'
# > 1
apiVersion: v1
kind: Secret
metadata: {name: blog}
type: Opaque
data: {password: c2VjcmV0}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: blog}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: blog}
spec: {type: NodePort, selector: {app: blog}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: blog}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: blog}}
  template:
    metadata: {labels: {app: blog}}
    spec:
      containers:
      - name: blog
        image: wordpress
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: blog, key: password}}}]
        volumeMounts: [{name: disk, mountPath: /var/www}]
      volumes: [{name: disk, persistentVolumeClaim: {claimName: blog}}]
