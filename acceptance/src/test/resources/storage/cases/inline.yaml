# An inline volume's driver gets the attributes, the pod's identity, a secret and a token, and later the new secret.
# $ kubectl exec inline -- sh -c 'cd /data; echo $(cat colour key pod.name pod.namespace serviceAccount.name ephemeral)'
# > blue sesame inline storage default true
# $ test "$(kubectl exec inline -- cat /data/pod.uid)" = "$(kubectl get pod inline -o jsonpath={.metadata.uid})" && echo same
# > same
# $ echo "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {audiences: [vault], token: $(kubectl exec inline -- cat /data/serviceAccount.tokens | grep -oP '^\{"vault":\{"token":"\K[^"]+')}}" | sed '1i ---' | kubectl create -f - -o jsonpath='{.status.user.username} {.status.audiences[*]}'
# > system:serviceaccount:storage:default vault
# $ kubectl exec inline -- touch /data/new
# ! Read-only file system
# $ kubectl patch secret inline -p '{"stringData":{"key":"changed"}}' >&2 && kubectl annotate --overwrite pod inline look=$RANDOM >&2 && kubectl exec inline -- cat /data/key
# > changed
apiVersion: v1
kind: Secret
metadata: {name: inline}
stringData: {key: sesame}
---
apiVersion: v1
kind: Pod
metadata: {name: inline}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, csi: {driver: inline.example.com, readOnly: true, volumeAttributes: {colour: blue}, nodePublishSecretRef: {name: inline}}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
