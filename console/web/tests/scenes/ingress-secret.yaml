finding:
  code: MissingTLSSecret
  object: Ingress/shop
  cause: Secret shop-tls does not exist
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
  tls: [{hosts: [shop.test], secretName: shop-tls}]
  rules:
    - host: shop.test
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
