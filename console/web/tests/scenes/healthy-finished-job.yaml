finding: none
settles: true
await: [job/report, --for=condition=Complete]
---
apiVersion: batch/v1
kind: Job
metadata: {name: report}
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 0
      restartPolicy: OnFailure
      volumes: [{name: state, emptyDir: {}}]
      containers:
        - name: main
          image: busybox:1.36
          command: [sh, -c, 'test -e /state/tried || { touch /state/tried; exit 1; }']
          volumeMounts: [{name: state, mountPath: /state}]
