finding:
  code: LoadBalancerPending
  object: Service/web
  cause: has no address
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: LoadBalancer, loadBalancerClass: example.test/none, ports: [{port: 80}]}
