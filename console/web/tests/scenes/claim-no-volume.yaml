finding:
  code: NoMatchingVolume
  object: PersistentVolumeClaim/data
  cause: No free PersistentVolume .* 1Mi with ReadWriteOnce
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: $NAMESPACE}
provisioner: kubernetes.io/no-provisioner
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  storageClassName: $NAMESPACE
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Mi}}
