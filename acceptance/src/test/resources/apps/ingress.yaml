# An ingress controller whose chart has a job make its certificate first.
# $ kubectl wait job/certificate --for=condition=Complete --timeout=60s
# ~ condition met
# $ kubectl get ingress shop -o jsonpath='{.spec.ingressClassName}'
# > front
apiVersion: batch/v1
kind: Job
metadata: {name: certificate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec: {template: {spec: {restartPolicy: OnFailure, containers: [{name: make, image: busybox, command: [sleep, "1"]}]}}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: front}
spec: {controller: example.com/front}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  ingressClassName: front
  rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}}]
