# An operator for certificates: definitions, its own webhook for them, leader election, a resource of its kind.
# $ kubectl wait deployment/issuer-webhook --for=condition=Available --timeout=60s
# ~ condition met
# $ kubectl create --dry-run=server -f certificates/issuer.yaml
# ! failed calling webhook "webhook.certificates.example.com"
# $ kubectl delete validatingwebhookconfiguration certificates --ignore-not-found; kubectl create -f certificates/issuer.yaml
# ~ issuer.certificates.example.com/own created
# $ kubectl get issuers
# ~ own SelfSigned
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: issuers.certificates.example.com}
spec:
  group: certificates.example.com
  scope: Namespaced
  names: {plural: issuers, singular: issuer, kind: Issuer, listKind: IssuerList, categories: [certificates]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns: [{name: Type, type: string, jsonPath: .spec.type}]
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec: {type: object, required: [type], properties: {type: {type: string, enum: [SelfSigned, Vault]}}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: issuer}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: issuer-leader}
rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: issuer-leader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: issuer-leader}
subjects: [{kind: ServiceAccount, name: issuer}]
---
apiVersion: v1
kind: Service
metadata: {name: issuer-webhook}
spec: {selector: {app: issuer-webhook}, ports: [{name: https, port: 443, targetPort: 10250}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: issuer-webhook}
spec:
  selector: {matchLabels: {app: issuer-webhook}}
  template:
    metadata: {labels: {app: issuer-webhook}}
    spec:
      serviceAccountName: issuer
      containers: [{name: webhook, image: example.com/issuer, ports: [{containerPort: 10250}]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: certificates}
webhooks:
- name: webhook.certificates.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  timeoutSeconds: 1
  clientConfig: {service: {namespace: nowhere, name: issuer-webhook, path: /validate}}
  rules: [{apiGroups: [certificates.example.com], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [issuers]}]
