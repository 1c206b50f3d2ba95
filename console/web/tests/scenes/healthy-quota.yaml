finding: none
settles: true
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {ports: [{port: 80}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: small}
spec: {hard: {services: '2', services.loadbalancers: '0'}}
