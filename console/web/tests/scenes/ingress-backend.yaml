finding:
  code: MissingBackend
  object: Ingress/shop
  cause: Service web does not exist
  change: Service/web
change:
  user: alice
  kubectl: [delete, service/web]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: $NAMESPACE}
spec: {controller: example.test/none}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  ingressClassName: $NAMESPACE
  rules:
    - host: shop.test
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
