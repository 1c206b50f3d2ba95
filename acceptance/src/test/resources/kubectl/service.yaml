apiVersion: v1
kind: Service
metadata: {name: two-ports}
spec:
  selector: {app: dep1}
  ports:
  - {name: web, port: 80}
  - {name: dns, port: 53, protocol: UDP}
