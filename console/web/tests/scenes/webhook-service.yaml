finding:
  code: WebhookUnavailable
  object: ValidatingWebhookConfiguration/$NAMESPACE
  cause: policy.example.test fails every request .*/policy does not exist
  change: Service/policy
change:
  user: alice
  kubectl: [delete, service/policy]
---
apiVersion: v1
kind: Service
metadata: {name: policy}
spec: {ports: [{port: 443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: $NAMESPACE}
webhooks:
  - name: policy.example.test
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {namespace: $NAMESPACE, name: policy}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $NAMESPACE}}
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods], scope: Namespaced}]
