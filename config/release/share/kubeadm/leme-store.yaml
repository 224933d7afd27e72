# A member of Leme's store, as a static pod beside kubeadm's etcd, whose certificates it uses.
# Replace the names in capitals: the image, the three control plane machines, and this one among them.
apiVersion: v1
kind: Pod
metadata:
  name: leme-store
  namespace: kube-system
  labels: {component: leme-store, tier: control-plane}
spec:
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  securityContext:
    # Only root may read kubeadm's keys.
    runAsUser: 0
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: store
      image: IMAGE
      args:
        - store
        - --name=THIS_IP
        - --data-dir=/var/lib/leme/store
        - --listen-client-urls=https://127.0.0.1:2479,https://THIS_IP:2479
        - --advertise-client-urls=https://THIS_IP:2479
        - --listen-peer-urls=https://THIS_IP:2480
        - --initial-advertise-peer-urls=https://THIS_IP:2480
        - --initial-cluster=IP_1=https://IP_1:2480,IP_2=https://IP_2:2480,IP_3=https://IP_3:2480
        - --listen-metrics-urls=http://127.0.0.1:2481
        - --cert-file=/pki/server.crt
        - --key-file=/pki/server.key
        - --trusted-ca-file=/pki/ca.crt
        - --client-cert-auth
        - --peer-cert-file=/pki/peer.crt
        - --peer-key-file=/pki/peer.key
        - --peer-trusted-ca-file=/pki/ca.crt
        - --peer-client-cert-auth
        # kubeadm's client certificates have no addresses, so they don't pass for those of members.
        - --peer-cert-allowed-hostname=IP_1,IP_2,IP_3
        - --writer-identity=kube-apiserver-etcd-client
        - --operator-identity=kube-etcd-healthcheck-client
        # These can go after the promotion.
        - --follow=https://IP_1:2379,https://IP_2:2379,https://IP_3:2379
        - --follow-cacert=/pki/ca.crt
        - --follow-cert=/pki/healthcheck-client.crt
        - --follow-key=/pki/healthcheck-client.key
        - --follow-forward-writes
      startupProbe:
        httpGet: {host: 127.0.0.1, port: 2481, path: /livez}
        periodSeconds: 2
        timeoutSeconds: 15
        failureThreshold: 300
      livenessProbe:
        httpGet: {host: 127.0.0.1, port: 2481, path: /livez}
        timeoutSeconds: 15
        failureThreshold: 8
      readinessProbe:
        httpGet: {host: 127.0.0.1, port: 2481, path: /readyz}
        periodSeconds: 5
        timeoutSeconds: 15
      resources:
        requests: {cpu: 250m, memory: 512Mi}
        limits: {memory: 2Gi}
      volumeMounts:
        - {name: data, mountPath: /var/lib/leme}
        - {name: pki, mountPath: /pki, readOnly: true}
  volumes:
    - name: data
      hostPath: {path: /var/lib/leme, type: DirectoryOrCreate}
    - name: pki
      hostPath: {path: /etc/kubernetes/pki/etcd, type: Directory}
