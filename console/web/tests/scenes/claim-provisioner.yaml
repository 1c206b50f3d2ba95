finding:
  code: NoProvisioner
  object: PersistentVolumeClaim/data
  cause: example.test/none has not created a volume
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: $NAMESPACE}
provisioner: example.test/none
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  storageClassName: $NAMESPACE
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Mi}}
