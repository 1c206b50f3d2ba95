# One backend, which prints what it received, behind each of the three ways to route.
apiVersion: v1
kind: ConfigMap
metadata: {name: echo}
data:
  echo.conf: |
    server {
      listen 80;
      return 200 "$http_x_forwarded_proto://$host$request_uri from $http_x_real_ip";
    }
---
apiVersion: v1
kind: Pod
metadata: {name: echo, labels: {app: echo}}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: echo, image: nginx, volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]}]
  volumes: [{name: conf, configMap: {name: echo}}]
---
apiVersion: v1
kind: Service
metadata: {name: echo}
spec: {selector: {app: echo}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: plain}
spec:
  tls: [{hosts: [plain.example], secretName: plain.example}]
  rules:
    - host: plain.example
      http: {paths: [{path: /shop, pathType: Prefix, backend: {service: {name: echo, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: nginx
  annotations: {nginx.ingress.kubernetes.io/rewrite-target: /new}
spec:
  ingressClassName: traefik-nginx
  tls: [{hosts: [nginx.example], secretName: nginx.example}]
  rules:
    - host: nginx.example
      http: {paths: [{path: /old, pathType: Prefix, backend: {service: {name: echo, port: {number: 80}}}}]}
---
# The Gateway API's defaults are written out, because the test's CRDs have no schema.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: web}
spec:
  gatewayClassName: traefik
  listeners:
    - {name: http, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: Same}}}
    - name: https
      protocol: HTTPS
      port: 443
      allowedRoutes: {namespaces: {from: Same}}
      tls: {mode: Terminate, certificateRefs: [{group: "", kind: Secret, name: gateway.example}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: echo}
spec:
  parentRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: web}]
  hostnames: [gateway.example]
  rules:
    - matches: [{path: {type: PathPrefix, value: /}}]
      backendRefs: [{group: "", kind: Service, name: echo, port: 80, weight: 1}]
