# Episodes whose answers once differed, by seed and kind. A change to the generator, its data or the schema gives them
# other requests.
"1":
  CertificateSigningRequest: [59]
  ClusterRole: [74]
  ConfigMap: [10, 49, 353]
  CronJob: [8]
  CustomResourceDefinition: [11, 13, 18, 34, 37, 39, 58, 70]
  DaemonSet: [6, 576]
  Endpoints: [104]
  Event: [47, 399]
  Event.events: [356]
  HorizontalPodAutoscaler.v1: [9, 46]
  IPAddress: [188]
  Ingress: [21]
  Job: [8, 14, 28, 81, 153]
  Lease: [4]
  MutatingWebhookConfiguration: [2, 9, 27]
  Namespace: [23, 45]
  NetworkPolicy: [158]
  Node: [17]
  PersistentVolume: [19, 85, 449]
  PersistentVolumeClaim: [530]
  Pod: [53, 94, 118, 154, 332, 366, 407, 500, 611, 648, 778, 996, 1689, 1907, 4182, 4283]
  PodTemplate: [3, 141]
  PriorityLevelConfiguration: [33, 37]
  ReplicaSet: [5, 22]
  ReplicationController: [41, 206]
  ResourceClaim: [18, 58, 65]
  ResourceSlice: [40, 98, 100]
  SelfSubjectReview: [8]
  Service: [11, 1147]
  ServiceAccount: [7, 10, 26]
  ServiceCIDR: [38]
  StatefulSet: [49, 63, 71, 77, 95]
  ValidatingAdmissionPolicy: [3, 9]
  VolumeAttachment: [7]
"976387347":
  Service: [1]
"1043489393":
  HorizontalPodAutoscaler: [3]
  Job: [0]
  PersistentVolumeClaim: [2]
"657238883":
  Service: [3]
"194047419":
  PersistentVolumeClaim: [2]
"23123850":
  Role: [0]
"977473478":
  Service: [2]
"146708471272362":
  ConfigMap: [0]
