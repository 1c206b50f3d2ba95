# A server for metrics that are its own: an APIService that nobody answers yet, and all else goes on.
# $ kubectl get apiservice v1beta1.measures.example.com -o jsonpath='{.status.conditions[0].reason}'
# > MissingEndpoints
# $ kubectl get configmaps
# ~ kube-root-ca.crt
apiVersion: v1
kind: Service
metadata: {name: measures, namespace: default}
spec: {selector: {app: measures}, ports: [{port: 443, targetPort: 6443}]}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.measures.example.com}
spec:
  group: measures.example.com
  version: v1beta1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: {name: measures, namespace: default}
