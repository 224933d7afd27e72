# A store with three members. It needs the Secret leme-store-tls with ca.crt, tls.crt and tls.key, which
# store-certificates.yaml makes where cert-manager is installed.
apiVersion: v1
kind: ConfigMap
metadata:
  name: leme-store
  labels:
    app.kubernetes.io/name: leme-store
data:
  # Each flag of `leme store` may be here: ETCD_ and its name in upper case. Without TLS, SCHEME is http
  # and the other settings of TLS and the identities are left out. Decide it before the first start.
  SCHEME: https
  ETCD_CERT_FILE: /etc/leme/tls/tls.crt
  ETCD_KEY_FILE: /etc/leme/tls/tls.key
  ETCD_TRUSTED_CA_FILE: /etc/leme/tls/ca.crt
  ETCD_CLIENT_CERT_AUTH: "true"
  ETCD_PEER_CERT_FILE: /etc/leme/tls/tls.crt
  ETCD_PEER_KEY_FILE: /etc/leme/tls/tls.key
  ETCD_PEER_TRUSTED_CA_FILE: /etc/leme/tls/ca.crt
  ETCD_PEER_CLIENT_CERT_AUTH: "true"
  # Clients have certificates of the same authority, and must not pass for members.
  ETCD_PEER_CERT_ALLOWED_CN: leme-store-member
  # Only the gateways write. The operator saves snapshots and changes members, and all others read.
  ETCD_WRITER_IDENTITY: leme-store-client
  ETCD_OPERATOR_IDENTITY: leme-store-operator
  ETCD_AUTO_COMPACTION_RETENTION: 1h
---
# For clients: the members that are ready.
apiVersion: v1
kind: Service
metadata:
  name: leme-store
  labels:
    app.kubernetes.io/name: leme-store
spec:
  selector:
    app.kubernetes.io/name: leme-store
  ports:
    - name: client
      port: 2379
---
# Names each member, also one that is not ready: members have to find each other first.
apiVersion: v1
kind: Service
metadata:
  name: leme-store-members
  labels:
    app.kubernetes.io/name: leme-store
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: leme-store
  ports:
    - name: client
      port: 2379
    - name: peer
      port: 2380
    - name: metrics
      port: 2381
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: leme-store
  labels:
    app.kubernetes.io/name: leme-store
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: leme-store
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: leme-store
  labels:
    app.kubernetes.io/name: leme-store
spec:
  serviceName: leme-store-members
  # Further members have to be added to the cluster first, with `etcdctl member add`.
  replicas: 3
  # The first start needs a majority.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: leme-store
  template:
    metadata:
      labels:
        app.kubernetes.io/name: leme-store
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # A member that leads hands its leadership over before it stops.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: leme-store
      containers:
        - name: store
          image: leme:0.5.0-SNAPSHOT
          args:
            - store
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/leme/store
            - --listen-client-urls=$(SCHEME)://0.0.0.0:2379
            - --advertise-client-urls=$(SCHEME)://$(POD_NAME).leme-store-members:2379
            - --listen-peer-urls=$(SCHEME)://0.0.0.0:2380
            - --initial-advertise-peer-urls=$(SCHEME)://$(POD_NAME).leme-store-members:2380
            - --initial-cluster=leme-store-0=$(SCHEME)://leme-store-0.leme-store-members:2380,leme-store-1=$(SCHEME)://leme-store-1.leme-store-members:2380,leme-store-2=$(SCHEME)://leme-store-2.leme-store-members:2380
            - --listen-metrics-urls=http://0.0.0.0:2381
          envFrom:
            - configMapRef:
                name: leme-store
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          ports:
            - name: client
              containerPort: 2379
            - name: peer
              containerPort: 2380
            - name: metrics
              containerPort: 2381
          # A member with much to replay may take minutes to start.
          startupProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: metrics
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /var/lib/leme
            - name: tls
              mountPath: /etc/leme/tls
              readOnly: true
      volumes:
        - name: tls
          secret:
            secretName: leme-store-tls
            defaultMode: 0440
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
