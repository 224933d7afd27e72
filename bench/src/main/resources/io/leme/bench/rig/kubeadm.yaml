apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: "%s"}
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
# These limits belong to the host, and the node of `kubeadm init` starts kube-proxy at once.
conntrack: {maxPerCore: 0}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: "%s"
networking: {podSubnet: "%s"}
# A control plane that is no node has no kube-proxy.
apiServer: {extraArgs: [{name: enable-aggregator-routing, value: "true"}]}
