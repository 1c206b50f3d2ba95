Service:
  apiVersion: v1
  resource: services
  weight: 8
  subresources: {status: {}}
  objects:
  - spec: {selector: {a: b}, ports: [{name: a, port: 80}]}
  - spec:
      type: LoadBalancer
      externalTrafficPolicy: Local
      sessionAffinity: ClientIP
      ports: [{name: a, port: 80, targetPort: a}, {name: b, port: 53, protocol: UDP}]
    status: {loadBalancer: {ingress: [{ip: 192.0.2.1, ports: [{port: 80, protocol: TCP}]}]}}
  - spec: {type: NodePort, ports: [{port: 80, nodePort: 30010}]}
  - spec: {clusterIP: None, selector: {a: b}}
  - spec: {type: ExternalName, externalName: a.example.com}
Endpoints:
  apiVersion: v1
  resource: endpoints
  weight: 2
  objects: [{subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{name: a, port: 80}]}]}]
EndpointSlice:
  apiVersion: discovery.k8s.io/v1
  resource: endpointslices
  weight: 3
  objects:
  - addressType: IPv4
    endpoints: [{addresses: [192.0.2.1], hints: {forZones: [{name: a}]}}]
    ports: [{name: a, port: 80}]
Ingress:
  apiVersion: networking.k8s.io/v1
  resource: ingresses
  weight: 3
  subresources: {status: {}}
  objects:
  - spec:
      tls: [{hosts: [a.example.com], secretName: a}]
      rules:
      - {host: a.example.com, http: {paths: [{path: /a, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}
    status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}
  - spec: {defaultBackend: {resource: {apiGroup: example.com, kind: A, name: a}}}
    status: {loadBalancer: {ingress: [{hostname: a.example.com}]}}
IngressClass:
  apiVersion: networking.k8s.io/v1
  resource: ingressclasses
  objects: [{spec: {controller: example.com/a, parameters: {kind: A, name: a}}}]
NetworkPolicy:
  apiVersion: networking.k8s.io/v1
  resource: networkpolicies
  weight: 3
  objects:
  - spec:
      podSelector: {matchLabels: {a: b}}
      ingress: [{from: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.128/25]}}], ports: [{port: 80, endPort: 90}]}]
      egress: [{to: [{namespaceSelector: {}}], ports: [{port: a}]}]
IPAddress:
  apiVersion: networking.k8s.io/v1
  resource: ipaddresses
  objects: [{metadata: {name: 192.0.2.7}, spec: {parentRef: {group: example.com, resource: a, name: a}}}]
ServiceCIDR:
  apiVersion: networking.k8s.io/v1
  resource: servicecidrs
  configuresServer: true
  subresources: {status: {}}
  objects:
  - spec: {cidrs: [198.51.100.0/24]}
    status: {conditions: [{type: Ready, status: "True", reason: A, message: a, lastTransitionTime: "2020-01-01T00:00:00Z"}]}
