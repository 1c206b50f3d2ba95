apiVersion: apps/v1
kind: Deployment
metadata:
  name: hog
  labels:
    run: hog
spec:
  replicas: 1
  selector:
    matchLabels:
      run: hog
  template:
    metadata:
      labels:
        run: hog
    spec:
      containers:
      - name: hog
        image: vish/stress
        resources:
          limits:
            cpu: "1"
            memory: 4Gi
          requests:
            cpu: 500m
            memory: 500Mi
