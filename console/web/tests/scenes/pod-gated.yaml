finding:
  code: SchedulingGated
  object: Pod/web
  cause: 'example.com/approval'
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  terminationGracePeriodSeconds: 0
  schedulingGates: [{name: example.com/approval}]
  containers:
    - name: main
      image: busybox:1.36
      command: [sleep, '3600']
