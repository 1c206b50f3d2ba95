finding:
  code: NoScheduler
  object: Pod/web
  cause: 'scheduler "absent"'
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  terminationGracePeriodSeconds: 0
  schedulerName: absent
  containers:
    - name: main
      image: busybox:1.36
      command: [sleep, '3600']
