finding: none
settles: true
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: '0 0 1 1 *'
  suspend: true
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        spec:
          terminationGracePeriodSeconds: 0
          restartPolicy: Never
          containers:
            - name: main
              image: busybox:1.36
              command: [sleep, '3600']
              envFrom: [{configMapRef: {name: settings}}]
