# The application of ./dev bench volumes.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: idle}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: idle}
spec:
  selector: {matchLabels: {app: idle}}
  template:
    metadata: {labels: {app: idle}}
    spec:
      containers:
        - name: clock
          image: nginx:1.27
          command: [sh, -c, "trap exit QUIT; while :; do cat /proc/uptime >>/ticks; usleep 100000; done"]
          volumeMounts: [{name: data, mountPath: /data}, {name: ticks, mountPath: /ticks}]
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: idle}}
        - {name: ticks, hostPath: {path: /mnt/ticks, type: File}}
