apiVersion: v1
kind: Pod
metadata:
  name: init
spec:
  nodeName: hollow-3
  initContainers:
  - name: first
    image: busybox
    command: [sleep, "1"]
  - name: helper
    image: busybox
    command: [sleep, infinity]
    restartPolicy: Always
  containers:
  - name: main
    image: nginx
