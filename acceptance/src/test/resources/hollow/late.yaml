# Volumes that are made where their pod goes.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: late
provisioner: hollow.keelson.dev
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: later
spec:
  storageClassName: late
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 3Gi
