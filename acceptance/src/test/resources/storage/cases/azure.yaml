# The in-tree types azureFile and azureDisk reach the CSI drivers that replace them.
# $ kubectl exec azure-file -- touch /data/file && grep 'file.csi.azure.com NodeStageVolume #account#share#v#storage ' $ARRAY/calls
# ~ volume_mount_group: "2000" } access_mode { mode: MULTI_NODE_MULTI_WRITER } } secrets { key: "azurestorageaccountkey" value: "sesame" } volume_context { key: "sharename" value: "share" }
# $ kubectl exec azure-disk -- touch /data/file && grep 'disk.csi.azure.com NodeStageVolume /subscriptions/s/resourceGroups/g/providers/Microsoft.Compute/disks/d ' $ARRAY/calls
# ~ volume_context { key: "kind" value: "Managed" }
# $ ls $ARRAY/volumes/{_account_share*,_subscriptions*}/files/file | wc -l
# > 2
apiVersion: v1
kind: Secret
metadata: {name: azure-storage-account-account-secret}
stringData: {azurestorageaccountkey: sesame}
---
apiVersion: v1
kind: Pod
metadata: {name: azure-file}
spec:
  nodeSelector: {kubernetes.io/hostname: node2}
  securityContext: {fsGroup: 2000}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, azureFile: {secretName: azure-storage-account-account-secret, shareName: share}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: azure-disk}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, azureDisk: {kind: Managed, diskName: d, diskURI: /subscriptions/s/resourceGroups/g/providers/Microsoft.Compute/disks/d}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
