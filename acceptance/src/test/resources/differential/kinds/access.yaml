Role:
  apiVersion: rbac.authorization.k8s.io/v1
  resource: roles
  objects: [{rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}]
ClusterRole:
  apiVersion: rbac.authorization.k8s.io/v1
  resource: clusterroles
  configuresServer: true
  objects:
  - rules: [{apiGroups: [""], resources: [pods], verbs: [get]}, {nonResourceURLs: [/a], verbs: [get]}]
RoleBinding:
  apiVersion: rbac.authorization.k8s.io/v1
  resource: rolebindings
  objects: [{roleRef: {kind: Role, name: a}, subjects: [{kind: ServiceAccount, name: a}, {kind: User, name: a}]}]
ClusterRoleBinding:
  apiVersion: rbac.authorization.k8s.io/v1
  resource: clusterrolebindings
  objects:
  - {roleRef: {kind: ClusterRole, name: a}, subjects: [{kind: ServiceAccount, name: a, namespace: a}, {kind: Group, name: a}]}
CertificateSigningRequest:
  apiVersion: certificates.k8s.io/v1
  resource: certificatesigningrequests
  weight: 3
  subresources:
    status: {}
    approval: {body: {status: {conditions: [{type: Approved, status: "True"}]}}}
  objects:
  - spec:
      signerName: example.com/a
      usages: [client auth]
      request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIV01INENBUUF3SERFTU1Bb0dBMVVFQ2d3RGIyUmtNUXd3Q2dZRFZRUUREQU52WkdRd1dUQVRCZ2NxaGtqTwpQUUlCQmdncWhrak9QUU1CQndOQ0FBUnhIaHU3Uzhxa3ErazVVM0UxMEY2RzU0RUN5MEZZT3dERU44aWtRR1Z3ClUvOUkvYkVyRjhIRnZwNFA5aWlWS3V6bzJMekRCSnFnOVhEbC9oYzg5dUt5b0FBd0NnWUlLb1pJemowRUF3SUQKU0FBd1JRSWdmTUVzK2liZThpREs5cENlckRKY2xtWWhpWUxuTTB2dlFWRGdBUnhDN0ljQ0lRRGhteFRjMjdJNwpud2tQUkJqWnFhKzVvQTZZNGVZci9YRGhPVmFoaWNGVEl3PT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
    status: {conditions: [{type: Failed, status: "True"}]}
TokenReview:
  apiVersion: authentication.k8s.io/v1
  resource: tokenreviews
  stored: false
  objects: [{metadata: {name: null}, spec: {token: guest}}]
SelfSubjectReview:
  apiVersion: authentication.k8s.io/v1
  resource: selfsubjectreviews
  stored: false
  objects: [{metadata: {name: null}}]
SubjectAccessReview:
  apiVersion: authorization.k8s.io/v1
  resource: subjectaccessreviews
  stored: false
  objects: [{metadata: {name: null}, spec: {user: guest, resourceAttributes: {verb: get, resource: pods}}}]
SelfSubjectAccessReview:
  apiVersion: authorization.k8s.io/v1
  resource: selfsubjectaccessreviews
  stored: false
  objects: [{metadata: {name: null}, spec: {nonResourceAttributes: {verb: get, path: /a}}}]
LocalSubjectAccessReview:
  apiVersion: authorization.k8s.io/v1
  resource: localsubjectaccessreviews
  stored: false
  objects:
  - metadata: {name: null}
    spec: {user: guest, resourceAttributes: {namespace: localsubjectaccessreview, verb: get, resource: pods}}
SelfSubjectRulesReview:
  apiVersion: authorization.k8s.io/v1
  resource: selfsubjectrulesreviews
  stored: false
  objects: [{metadata: {name: null}, spec: {namespace: a}}]
