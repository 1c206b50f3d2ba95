finding:
  code: StuckDeleting
  object: PersistentVolumeClaim/data
  cause: the pod web still uses the claim
  change: PersistentVolumeClaim/data
await: [pod/web, --for=condition=Ready]
change:
  user: alice
  kubectl: [delete, pvc/data, --wait=false]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Mi}}
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: main
      image: busybox:1.36
      command: [sleep, '3600']
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
