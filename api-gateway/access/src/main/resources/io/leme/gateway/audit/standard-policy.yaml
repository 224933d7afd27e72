# Records who has used Secrets, changed access or deleted objects, and never a body.
# It leaves out the frequent requests, which would slow down and push all else out of the log.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    resources:
      - {group: kv.leme.io}
      - {group: coordination.k8s.io}
      - {group: events.k8s.io}
      - {group: "", resources: [events]}
  - level: None
    userGroups: ["system:nodes"]
  - level: Metadata
    resources:
      - group: ""
        resources:
          - secrets
          - serviceaccounts/token
          - pods/exec
          - pods/attach
          - pods/portforward
          - pods/ephemeralcontainers
          - nodes/proxy
  - level: Metadata
    verbs: [create, update, patch]
    resources:
      - {group: "", resources: [namespaces, serviceaccounts]}
      - {group: rbac.authorization.k8s.io}
      - {group: certificates.k8s.io}
      - {group: admissionregistration.k8s.io}
      - {group: apiregistration.k8s.io}
  - level: Metadata
    verbs: [delete, deletecollection]
  - level: Metadata
    verbs: [post]
    nonResourceURLs: [/leme/cluster/*, /console/*]
