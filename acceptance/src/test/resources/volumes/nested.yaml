# Mounts below each kind of read-only volume start and outlive updates. An absent key is an empty directory.
# $ kubectl exec nested -- sh -c 'echo kept >/conf/data/file && cat /conf/tls/key /conf/over /conf/a/item /all/deep/key'
# > secretsecretoldsecret
# $ kubectl exec nested -- sh -c 'stat -c %F /absent.pem /absent-key; cat /part/item /part/key'
# > directory\ndirectory\noldsecret
# $ kubectl patch configmap outer -p '{"data":{"setting":"new"}}' >&2 && kubectl patch secret inner -p '{"stringData":{"more":"x"}}' >&2 && kubectl label pod nested --overwrite touched=yes >&2 && kubectl exec nested -- cat /conf/setting /conf/a/item /all/setting /conf/tls/more /about/labels
# > newnewnewxtouched="yes"
# $ kubectl exec nested -- cat /conf/data/file /conf/a/data/file /conf/tls/data/file /about/data/file /conf/over /all/deep/key /part/item /part/key
# > kept\nkept\nkept\nkept\nsecretsecretoldsecret
apiVersion: v1
kind: ConfigMap
metadata: {name: outer}
data: {setting: old}
---
apiVersion: v1
kind: Secret
metadata: {name: inner}
stringData: {key: secret}
---
apiVersion: v1
kind: Pod
metadata: {name: nested}
spec:
  terminationGracePeriodSeconds: 1
  volumes:
  - name: outer
    configMap:
      name: outer
      items: [{key: setting, path: ./setting}, {key: setting, path: over}, {key: setting, path: a/item}]
  - {name: inner, secret: {secretName: inner}}
  - {name: about, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
  - {name: all, projected: {sources: [{configMap: {name: outer}}]}}
  - {name: absent, configMap: {name: absent, optional: true}}
  - {name: data, emptyDir: {}}
  containers:
  - name: c
    image: busybox:1
    command: [sleep, "3600"]
    volumeMounts:
    - {name: data, mountPath: /conf/data}
    - {name: outer, mountPath: /conf}
    - {name: inner, mountPath: /conf/tls}
    - {name: data, mountPath: /conf/tls/data}
    - {name: data, mountPath: /conf/a/data}
    - {name: inner, mountPath: /conf/over, subPath: key}
    - {name: about, mountPath: /about}
    - {name: data, mountPath: /about/data}
    - {name: all, mountPath: /all}
    - {name: inner, mountPath: /all/deep/key, subPath: key}
    - {name: outer, mountPath: /part, subPath: a}
    - {name: inner, mountPath: /part/key, subPath: key}
    - {name: absent, mountPath: /absent.pem, subPath: extra.pem}
    - {name: inner, mountPath: /absent-key, subPath: none}
