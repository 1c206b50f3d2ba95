finding:
  code: JobFailed
  object: CronJob/report
  cause: 'Job first has failed: container main exited with code 2'
change:
  user: alice
  kubectl: [create, job, first, --from=cronjob/report]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: '0 0 1 1 *'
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
              command: [sh, -c, 'exit 2']
