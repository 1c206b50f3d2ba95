finding:
  code: CommandNotFound
  object: Pod/web
  cause: 'the command srve does not exist'
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: main
      image: busybox:1.36
      command: [srve]
