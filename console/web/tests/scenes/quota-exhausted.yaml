finding:
  code: QuotaExhausted
  object: ResourceQuota/small
  cause: used up for services \(1 of 1\)
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {ports: [{port: 80}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: small}
spec: {hard: {services: '1', services.loadbalancers: '0'}}
