PersistentVolume:
  apiVersion: v1
  resource: persistentvolumes
  weight: 5
  subresources: {status: {}}
  objects:
  - spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}
    status: {phase: Available}
  - spec:
      capacity: {storage: 1Gi}
      accessModes: [ReadWriteOnce]
      csi: {driver: a.example.com, volumeHandle: a, nodeStageSecretRef: {name: a, namespace: a}}
    status: {phase: Bound}
  - spec:
      capacity: {storage: 1Gi}
      accessModes: [ReadWriteOnce]
      local: {path: /a}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In, values: [a]}]}]}}
PersistentVolumeClaim:
  apiVersion: v1
  resource: persistentvolumeclaims
  weight: 4
  subresources: {status: {}}
  objects:
  - spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    status: {phase: Bound, capacity: {storage: 1Gi}}
  - spec:
      accessModes: [ReadWriteOnce]
      storageClassName: a
      resources: {requests: {storage: 1Gi}}
      dataSourceRef: {kind: PersistentVolumeClaim, name: a}
    status: {phase: Pending}
StorageClass:
  apiVersion: storage.k8s.io/v1
  resource: storageclasses
  weight: 2
  objects:
  - {provisioner: example.com/a, parameters: {a: b}, allowedTopologies: [{matchLabelExpressions: [{key: a, values: [a]}]}]}
VolumeAttributesClass:
  apiVersion: storage.k8s.io/v1
  resource: volumeattributesclasses
  objects: [{driverName: a.example.com, parameters: {a: b}}]
VolumeAttachment:
  apiVersion: storage.k8s.io/v1
  resource: volumeattachments
  subresources: {status: {}}
  objects:
  - spec: {attacher: a, nodeName: a, source: {persistentVolumeName: a}}
    status: {attached: true, attachError: {message: a}}
CSIDriver:
  apiVersion: storage.k8s.io/v1
  resource: csidrivers
  objects: [{spec: {attachRequired: false, tokenRequests: [{audience: a}]}}]
CSINode:
  apiVersion: storage.k8s.io/v1
  resource: csinodes
  objects: [{spec: {drivers: [{name: a.example.com, nodeID: a, topologyKeys: [a], allocatable: {count: 1}}]}}]
CSIStorageCapacity:
  apiVersion: storage.k8s.io/v1
  resource: csistoragecapacities
  objects: [{storageClassName: a, capacity: 1Gi, nodeTopology: {matchLabels: {a: b}}}]
