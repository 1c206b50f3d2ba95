apiVersion: v1
kind: Service
metadata: {name: hello}
spec:
  selector: {app: hello}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: stable}
spec:
  replicas: 2
  selector: {matchLabels: {app: hello, track: stable}}
  template:
    metadata: {labels: {app: hello, track: stable}}
    spec:
      containers:
        - name: hello
          image: jocatalin/kubernetes-bootcamp:v1
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
          lifecycle: {preStop: {exec: {command: [sleep, "20"]}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: canary}
spec:
  replicas: 0
  selector: {matchLabels: {app: hello, track: canary}}
  template:
    metadata: {labels: {app: hello, track: canary}}
    spec:
      containers:
        - name: hello
          image: jocatalin/kubernetes-bootcamp:v2
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
          lifecycle: {preStop: {exec: {command: [sleep, "20"]}}}
