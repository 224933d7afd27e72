# A valid body for each resource and for each subresource that takes a POST, in the order of creation. Of each stored resource there is an
# object named `own`, unless the body has a name: in both namespaces, `own` and `other`, for which NAMESPACE stands, or in the cluster.
# The pod of a namespace runs on the node of the same name.
serviceaccounts: {}
configmaps: {data: {a: b}}
secrets: {data: {a: Yg==}}
endpoints: {}
events: {involvedObject: {kind: Pod, name: own, namespace: NAMESPACE}, reason: Seen}
events.v1.events.k8s.io:
  {regarding: {kind: Pod, name: own, namespace: NAMESPACE}, reason: Seen, action: Look, type: Normal, eventTime: "2026-01-01T00:00:00.000000Z",
   reportingController: example.com/a, reportingInstance: a}
limitranges: {spec: {limits: []}}
resourcequotas: {}
namespaces: {}
nodes: {}
persistentvolumes: {spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}, claimRef: {namespace: own, name: own}}}
persistentvolumeclaims: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
pods:
  spec:
    nodeName: NAMESPACE
    serviceAccountName: own
    containers: [{name: a, image: a, envFrom: [{secretRef: {name: own}}, {configMapRef: {name: own}}]}]
    volumes: [{name: a, persistentVolumeClaim: {claimName: own}}]
pods/binding: {target: {kind: Node, name: other}}
pods/eviction: {}
bindings: {metadata: {name: own}, target: {kind: Node, name: other}}
serviceaccounts/token: {spec: {}}
podtemplates: {template: {spec: {containers: [{name: a, image: a}]}}}
replicationcontrollers: {spec: {template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}
services: {spec: {ports: [{port: 80}]}}
componentstatuses: {metadata: {name: etcd-0}}

controllerrevisions: {revision: 1, data: {a: b}}
daemonsets: {spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}
deployments: {spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}
replicasets: {spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}
statefulsets: {spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}}
jobs: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
cronjobs: {spec: {schedule: "0 0 * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}}
horizontalpodautoscalers: {spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: own}, maxReplicas: 2}}
horizontalpodautoscalers.v1.autoscaling: {spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: own}, maxReplicas: 2}}
poddisruptionbudgets: {spec: {selector: {}, maxUnavailable: 1}}
leases: {}

endpointslices: {addressType: IPv4, endpoints: []}
ingressclasses: {spec: {controller: example.com/a}}
ingresses: {spec: {defaultBackend: {service: {name: own, port: {number: 80}}}}}
ipaddresses: {metadata: {name: 192.0.2.1}, spec: {parentRef: {group: example.com, resource: gadgets, name: own}}}
networkpolicies: {spec: {podSelector: {}}}
servicecidrs: {metadata: {name: kubernetes}, spec: {cidrs: [10.96.0.0/16]}}

csidrivers: {spec: {}}
csinodes: {spec: {drivers: []}}
csistoragecapacities: {storageClassName: own}
storageclasses: {provisioner: example.com/a}
volumeattachments: {spec: {attacher: example.com, nodeName: own, source: {persistentVolumeName: own}}}
volumeattributesclasses: {driverName: example.com, parameters: {a: b}}
deviceclasses: {spec: {}}
resourceclaims: {spec: {devices: {}}}
resourceclaimtemplates: {spec: {spec: {devices: {}}}}
resourceslices: {spec: {driver: example.com, nodeName: own, pool: {name: a, generation: 1, resourceSliceCount: 1}}}
devicetaintrules: {spec: {taint: {key: a, effect: None}}}
storageversionmigrations: {spec: {resource: {resource: secrets}}}
runtimeclasses: {handler: a}
priorityclasses: {value: 1}

roles: {rules: [{apiGroups: [""], resources: [configmaps], verbs: [get]}]}
rolebindings: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: own}, subjects: [{kind: User, name: someone}]}
clusterroles: {rules: [{apiGroups: [""], resources: [nodes], verbs: [get]}]}
clusterrolebindings: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: own}, subjects: [{kind: User, name: someone}]}
selfsubjectreviews: {metadata: {name: ""}}
tokenreviews: {metadata: {name: ""}, spec: {token: nobody}}
localsubjectaccessreviews: {metadata: {name: ""}, spec: {user: view, resourceAttributes: {namespace: NAMESPACE, verb: get, resource: pods}}}
selfsubjectaccessreviews: {metadata: {name: ""}, spec: {resourceAttributes: {namespace: NAMESPACE, verb: get, resource: pods}}}
selfsubjectrulesreviews: {metadata: {name: ""}, spec: {namespace: NAMESPACE}}
subjectaccessreviews: {metadata: {name: ""}, spec: {user: view, resourceAttributes: {verb: get, resource: pods}}}
certificatesigningrequests:
  spec:
    signerName: example.com/a
    usages: [client auth]
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHUk1FVUNBUUF3RWpFUU1BNEdBMVVFQXd3SGMyOXRaVzl1WlRBcU1BVUdBeXRsY0FNaEFLeTZ3cldYVDJsWgovVmVxRWhyM2RjWXN3czJ2K204OXBsbUNtMWdrQTd1Y29BQXdCUVlESzJWd0EwRUFqZHZMUVYxL2NyTkU2c2ZFCjJ3Q0ptQnkyb0ZrODN5YkNiYmwvOEFTY2ttQ2RSUW11N1Bob1BRaG9LK2dvRmFEZlBubS9VUWUwV2N6ZGZnWkIKcnN0VEF3PT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
clustertrustbundles:
  spec:
    trustBundle: "-----BEGIN CERTIFICATE-----\nMIIBMDCB46ADAgECAhQnsDZnQBxgnL1U/QH2Y9ix25a8YjAFBgMrZXAwDTELMAkG\nA1UEAwwCY2EwIBcNMjYxMjI3MDkzNzUwWhgPMjEyNjEyMDMwOTM3NTBaMA0xCzAJ\nBgNVBAMMAmNhMCowBQYDK2VwAyEAP+oOaz0NuDJyUzh2Z14Z2HtuitxguhvyZhVL\nycR/NfejUzBRMB0GA1UdDgQWBBQ4M/MW1O80Oi07oV3WiosvOAj+FjAfBgNVHSME\nGDAWgBQ4M/MW1O80Oi07oV3WiosvOAj+FjAPBgNVHRMBAf8EBTADAQH/MAUGAytl\ncANBAFfJnHZF/svRRHlW6VqQzPFSKCXNd5Oqyf1WNBuoJBfmsu7szJ1shKQB/2Hw\ncBorM44F/PRFr/BOMBR8fmLZtwA=\n-----END CERTIFICATE-----\n"
podcertificaterequests:
  spec:
    {signerName: example.com/a, podName: own, podUID: a, serviceAccountName: own, serviceAccountUID: b, nodeName: NAMESPACE, nodeUID: c,
     stubPKCS10Request: MIGLMD8CAQAwDDEKMAgGA1UEAwwBcDAqMAUGAytlcAMhAHF5b9rzwe3pfSghPFwkgyks7vIhabqlWgJMxhKHrq5/oAAwBQYDK2VwA0EA/GNwWjljI7JTRDKX0De0GYom2nCYjlLwoQGU6Epcso9+PrYfdAIZmzoT0LIG8mnCblcWT8M14R50lmfGIGOXAQ==}

mutatingwebhookconfigurations: {}
validatingwebhookconfigurations: {}
mutatingadmissionpolicies:
  spec:
    matchConstraints: {resourceRules: [{apiGroups: [example.org], apiVersions: [v1], operations: [CREATE], resources: [things]}]}
    reinvocationPolicy: Never
    mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'remove', path: '/a'}]"}}]
mutatingadmissionpolicybindings: {spec: {policyName: own}}
validatingadmissionpolicies:
  spec:
    matchConstraints: {resourceRules: [{apiGroups: [example.org], apiVersions: [v1], operations: [CREATE], resources: [things]}]}
    validations: [{expression: "true"}]
validatingadmissionpolicybindings: {spec: {policyName: own, validationActions: [Deny]}}
prioritylevelconfigurations: {spec: {type: Limited, limited: {nominalConcurrencyShares: 1, limitResponse: {type: Reject}}}}
flowschemas: {spec: {priorityLevelConfiguration: {name: own}}}
apiservices: {metadata: {name: v1.apps}, spec: {group: apps, version: v1, groupPriorityMinimum: 17800, versionPriority: 15}}
customresourcedefinitions:
  metadata: {name: gadgets.example.com}
  spec:
    group: example.com
    scope: Cluster
    names: {plural: gadgets, kind: Gadget}
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
widgets: {spec: {replicas: 1}}
gadgets: {}
namespaces.v1.example.com: {}
