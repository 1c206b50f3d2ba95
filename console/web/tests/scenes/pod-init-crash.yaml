finding:
  code: CrashLoop
  object: Pod/web
  cause: 'Init container migrate keeps exiting with code 1'
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  terminationGracePeriodSeconds: 0
  initContainers: [{name: migrate, image: 'busybox:1.36', command: ['false']}]
  containers:
    - name: main
      image: busybox:1.36
      command: [sleep, '3600']
