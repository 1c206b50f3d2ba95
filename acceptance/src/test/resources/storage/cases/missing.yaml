# A pod that waits for a driver says so, and can be deleted.
# $ kubectl get events --field-selector involvedObject.name=missing,reason=FailedMount
# ~ driver name missing.example.com not found in the list of registered CSI drivers
# $ kubectl delete pod missing --timeout=100s
# ~ deleted
apiVersion: v1
kind: Pod
metadata: {name: missing}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, csi: {driver: missing.example.com}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
