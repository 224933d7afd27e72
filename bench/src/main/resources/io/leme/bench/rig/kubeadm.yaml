apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: "%s"}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: "%s"
networking: {podSubnet: "%s"}
# A control plane that is no node has no kube-proxy.
apiServer: {extraArgs: [{name: enable-aggregator-routing, value: "true"}]}
