# Replicas that keep apart, and a pod that keeps near to one of them.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: apart
spec:
  replicas: 4
  selector:
    matchLabels:
      app: apart
  template:
    metadata:
      labels:
        app: apart
    spec:
      containers:
      - name: c
        image: nginx
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app: apart
---
apiVersion: v1
kind: Pod
metadata:
  name: near
spec:
  containers:
  - name: c
    image: nginx
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            app: apart
---
apiVersion: v1
kind: Pod
metadata:
  name: picky
spec:
  containers:
  - name: c
    image: nginx
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - key: disk
            operator: In
            values: [ssd]
