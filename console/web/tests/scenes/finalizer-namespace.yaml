finding:
  code: StuckDeleting
  object: Namespace/$NAMESPACE
  cause: example.test/hold .* roles
  change: Namespace/$NAMESPACE
change:
  user: alice
  kubectl: [delete, namespace/$NAMESPACE, --wait=false]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: held, finalizers: [example.test/hold]}
