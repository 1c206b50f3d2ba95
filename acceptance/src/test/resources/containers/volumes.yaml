# Files of ConfigMaps, Secrets and the pod itself, with their modes; parts of volumes; memory; and what changes later.
# $ kubectl exec volumes -- sh -c 'cat /settings/a/colour /colour; stat -Lc " %a" /settings/a/colour'
# > blueblue 440
# $ kubectl exec volumes -- sh -c 'cat /key/password; grep -c "/key tmpfs" /proc/mounts'
# > s3cret1
# $ kubectl exec volumes -- cat /about/labels
# > app="volumes"
# $ kubectl exec volumes -- sh -c 'cat /about/cpu; ls /all'
# > 250colour\ntoken
# $ kubectl exec volumes -- cut -d. -f2 /all/token | awk '{ while (length($0) % 4) $0 = $0 "="; print }' | basenc --base64url -d
# ~ system:serviceaccount:default:default
# $ kubectl exec volumes -- sh -c 'touch /part/x && ls /disk/volumes/in/x'
# > /disk/volumes/in/x
# $ kubectl exec volumes -- stat -c "group %g" /disk
# > group 2000
# $ kubectl exec volumes -- dd if=/dev/zero of=/memory/x bs=1k count=2000
# ! No space left on device
# $ kubectl patch configmap settings -p '{"data":{"colour":"red"}}' >&2; kubectl exec volumes -- cat /settings/a/colour /colour
# > redblue
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {colour: blue}
---
apiVersion: v1
kind: Secret
metadata: {name: key}
stringData: {password: s3cret}
---
apiVersion: v1
kind: Pod
metadata: {name: volumes, labels: {app: volumes}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {fsGroup: 2000}
  volumes:
  - {name: settings, configMap: {name: settings, items: [{key: colour, path: a/colour, mode: 0400}]}}
  - {name: key, secret: {secretName: key, defaultMode: 0440}}
  - {name: memory, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
  - {name: disk, emptyDir: {}}
  - name: about
    downwardAPI:
      items:
      - {path: labels, fieldRef: {fieldPath: metadata.labels}}
      - {path: cpu, resourceFieldRef: {containerName: c, resource: limits.cpu, divisor: 1m}}
  - name: all
    projected: {sources: [{serviceAccountToken: {path: token, expirationSeconds: 600}}, {configMap: {name: settings}}]}
  containers:
  - name: c
    image: busybox:1
    command: [sleep, "3600"]
    env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
    resources: {limits: {cpu: 250m, memory: 64Mi}}
    volumeMounts:
    - {name: settings, mountPath: /settings}
    - {name: settings, mountPath: /colour, subPath: a/colour}
    - {name: key, mountPath: /key}
    - {name: memory, mountPath: /memory}
    - {name: disk, mountPath: /disk}
    - {name: disk, mountPath: /part, subPathExpr: $(POD)/in}
    - {name: about, mountPath: /about}
    - {name: all, mountPath: /all}
