finding:
  code: MissingPriorityClass
  object: Job/report
  cause: 'PriorityClass absent, .* does not exist'
---
apiVersion: batch/v1
kind: Job
metadata: {name: report}
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 0
      restartPolicy: Never
      priorityClassName: absent
      containers:
        - name: main
          image: busybox:1.36
          command: [sleep, '3600']
