finding: none
settles: true
await: [pod/web, --for=condition=Ready]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: $NAMESPACE}
spec: {controller: example.test/none}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  ingressClassName: $NAMESPACE
  rules:
    - host: shop.test
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  terminationGracePeriodSeconds: 0
  containers:
    - name: main
      image: busybox:1.36
      command: [sleep, '3600']
      ports: [{name: http, containerPort: 8080}]
