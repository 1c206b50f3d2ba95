finding:
  code: InvalidImageName
  object: Pod/web
  cause: 'BusyBox:1.36.* is not valid'
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: main
      image: BusyBox:1.36
      command: [sleep, '3600']
