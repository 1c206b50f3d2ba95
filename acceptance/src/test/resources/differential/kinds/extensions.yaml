# These objects match no request, and name a Service that does not exist. Changed copies are only sent as dry runs, so
# neither server ever calls a webhook or an aggregated server.
MutatingWebhookConfiguration:
  apiVersion: admissionregistration.k8s.io/v1
  resource: mutatingwebhookconfigurations
  configuresServer: true
  weight: 2
  objects:
  - webhooks:
    - name: a.example.com
      clientConfig: {service: {namespace: none, name: none, path: /a}}
      sideEffects: None
      admissionReviewVersions: [v1]
      rules: [{apiGroups: [none.example.com], apiVersions: [v1], resources: [none], operations: [CREATE]}]
ValidatingWebhookConfiguration:
  apiVersion: admissionregistration.k8s.io/v1
  resource: validatingwebhookconfigurations
  configuresServer: true
  weight: 2
  objects:
  - webhooks:
    - name: a.example.com
      clientConfig: {url: "https://127.0.0.1:1"}
      sideEffects: None
      admissionReviewVersions: [v1]
      matchConditions: [{name: a, expression: "false"}]
ValidatingAdmissionPolicy:
  apiVersion: admissionregistration.k8s.io/v1
  resource: validatingadmissionpolicies
  stored: false # Keelson's API server checks the types of a stored policy at once; in Kubernetes, a controller does
  weight: 2
  objects:
  - spec:
      matchConstraints: {resourceRules: [{apiGroups: [none.example.com], apiVersions: [v1], resources: [none], operations: [CREATE]}]}
      validations: [{expression: "true"}]
ValidatingAdmissionPolicyBinding:
  apiVersion: admissionregistration.k8s.io/v1
  resource: validatingadmissionpolicybindings
  configuresServer: true
  objects: [{spec: {policyName: none, validationActions: [Deny], paramRef: {name: a, parameterNotFoundAction: Deny}}}]
CustomResourceDefinition:
  apiVersion: apiextensions.k8s.io/v1
  resource: customresourcedefinitions
  configuresServer: true
  awaitedCondition: InitialNamesAccepted
  weight: 3
  objects:
  - metadata: {name: things.$NAME.example.com}
    spec:
      group: $NAME.example.com
      scope: Namespaced
      names: {plural: things, kind: Thing}
      versions:
      - name: v1
        served: true
        storage: true
        schema: {openAPIV3Schema: {type: object, properties: {spec: {type: string}}}}
APIService:
  apiVersion: apiregistration.k8s.io/v1
  resource: apiservices
  configuresServer: true
  awaitedCondition: ServiceNotFound
  objects:
  - metadata: {name: v1.$NAME.example.org}
    spec: {group: $NAME.example.org, version: v1, groupPriorityMinimum: 100, versionPriority: 10, service: {namespace: none, name: none}}
FlowSchema:
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  resource: flowschemas
  configuresServer: true
  awaitedCondition: Dangling
  weight: 2
  objects:
  - spec:
      priorityLevelConfiguration: {name: global-default}
      rules:
      - subjects: [{kind: User, user: {name: none}}]
        resourceRules: [{verbs: [get], apiGroups: [""], resources: [pods], namespaces: [a]}]
        nonResourceRules: [{verbs: [get], nonResourceURLs: [/a]}]
PriorityLevelConfiguration:
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  resource: prioritylevelconfigurations
  configuresServer: true
  subresources: {status: {}}
  objects:
  - spec: {type: Limited, limited: {nominalConcurrencyShares: 1, limitResponse: {type: Queue, queuing: {queues: 8, handSize: 2}}}}
    status: {conditions: [{type: A, status: "True"}]}
