finding:
  code: JobFailed
  object: Job/report
  cause: 'container main exited with code 2'
  change: Job/report
---
apiVersion: batch/v1
kind: Job
metadata: {name: report}
spec:
  backoffLimit: 0
  template:
    spec:
      terminationGracePeriodSeconds: 0
      restartPolicy: Never
      containers:
        - name: main
          image: busybox:1.36
          command: [sh, -c, 'exit 2']
