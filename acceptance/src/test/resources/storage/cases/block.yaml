# A container without privileges reads and writes a block volume.
# $ kubectl exec raw -- sh -c 'test -b /dev/raw && echo written | dd of=/dev/raw conv=fsync && blockdev --getsize64 /dev/raw'
# > 1048576
# $ head -n 1 $ARRAY/volumes/raw/disk
# > written
# $ kubectl delete pod raw --ignore-not-found >&2 && losetup -j $ARRAY/volumes/raw/disk | wc -l
# > 0
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: raw}
spec: {storageClassName: disk, volumeMode: Block, accessModes: [ReadWriteOncePod], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: raw}
spec:
  nodeSelector: {kubernetes.io/hostname: node2}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: raw}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeDevices: [{name: v, devicePath: /dev/raw}]}]
