# Variables from everywhere, in an order in which they may use each other; and the pod's group in the kernel: 102 shares of
# version 1 are a weight of 4 in version 2.
# $ kubectl logs environment
# > environment default blue-environment $(NOBODY) $(POD) 100 s3cret node2
# $ kubectl exec environment -- env
# ~ KUBERNETES_SERVICE_PORT_HTTPS=443
# $ kubectl exec environment -- env
# ~ MADE_colour=blue
# $ pod=*pod$(kubectl get pod environment -o jsonpath={.metadata.uid} | tr - '?')*; ./dev node 2 sh -c "cd /sys/fs/cgroup; cat cpu/kubepods*/*burstable*/$pod/cpu.shares || cat kubepods*/*burstable*/$pod/cpu.weight | sed 's/^4$/102/'"
# > 102
apiVersion: v1
kind: ConfigMap
metadata: {name: paints}
data: {colour: blue}
---
apiVersion: v1
kind: Secret
metadata: {name: word}
stringData: {password: s3cret}
---
apiVersion: v1
kind: Pod
metadata: {name: environment}
spec:
  terminationGracePeriodSeconds: 1
  nodeSelector: {kubernetes.io/hostname: node2}
  containers:
  - name: c
    image: busybox:1
    command: [sh, -c, 'echo "$@"; exec sleep 3600', sh]
    args: [$(POD), $(NAMESPACE), $(BOTH), $(NOBODY), $$(POD), $(CPU), $(WORD), $(NODE)]
    resources: {requests: {cpu: 100m}}
    envFrom: [{prefix: MADE_, configMapRef: {name: paints}}]
    env:
    - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
    - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
    - {name: COLOUR, valueFrom: {configMapKeyRef: {name: paints, key: colour}}}
    - {name: NONE, valueFrom: {configMapKeyRef: {name: nowhere, key: colour, optional: true}}}
    - {name: BOTH, value: $(COLOUR)-$(POD)}
    - {name: CPU, valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: 1m}}}
    - {name: WORD, valueFrom: {secretKeyRef: {name: word, key: password}}}
