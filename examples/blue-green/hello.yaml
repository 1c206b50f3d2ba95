apiVersion: v1
kind: Service
metadata: {name: hello}
spec:
  selector: {app: hello, color: blue}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: blue}
spec:
  replicas: 1
  selector: {matchLabels: {app: hello, color: blue}}
  template:
    metadata: {labels: {app: hello, color: blue}}
    spec:
      containers:
        - name: hello
          image: jocatalin/kubernetes-bootcamp:v1
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
          lifecycle: {preStop: {exec: {command: [sleep, "10"]}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: green}
spec:
  replicas: 1
  selector: {matchLabels: {app: hello, color: green}}
  template:
    metadata: {labels: {app: hello, color: green}}
    spec:
      containers:
        - name: hello
          image: jocatalin/kubernetes-bootcamp:v2
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
          lifecycle: {preStop: {exec: {command: [sleep, "10"]}}}
