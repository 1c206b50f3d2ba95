finding:
  code: StuckDeleting
  object: ConfigMap/held
  cause: the finalizer example.test/hold
  change: ConfigMap/held
change:
  user: alice
  kubectl: [delete, configmap/held, --wait=false]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: held, finalizers: [example.test/hold]}
