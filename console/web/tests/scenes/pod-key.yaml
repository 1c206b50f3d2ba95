finding:
  code: MissingKey
  object: Pod/web
  cause: 'ConfigMap settings has no key colour'
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {color: blue}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: main
      image: busybox:1.36
      command: [sleep, '3600']
      env: [{name: COLOR, valueFrom: {configMapKeyRef: {name: settings, key: colour}}}]
