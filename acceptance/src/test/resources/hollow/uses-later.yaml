apiVersion: v1
kind: Pod
metadata:
  name: uses-later
spec:
  containers:
  - name: c
    image: nginx
    volumeMounts:
    - name: data
      mountPath: /data
  volumes:
  - name: data
    persistentVolumeClaim:
      claimName: later
