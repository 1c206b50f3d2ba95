# The writer of ./dev bench replicas. A gap between two times in its file is a pause of its writes.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: clock}
spec:
  selector: {matchLabels: {app: clock}}
  template:
    metadata: {labels: {app: clock}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: clock
          image: busybox:1.36
          command: [sh, -c, "while echo $EPOCHREALTIME >>/data/ticks && sync /data/ticks; do sleep 0.2; done"]
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: replicated, accessModes: [ReadWriteOnce], resources: {requests: {storage: 32Mi}}}
