# Only the traffic below is allowed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  labels: {app.kubernetes.io/name: kelvin}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
# The cluster's DNS, or its cache on the node.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kelvin-dns
  labels: {app.kubernetes.io/name: kelvin}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: kelvin}}
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
        - ipBlock: {cidr: 169.254.20.10/32}
      ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kelvin-coordinator
  labels: {app.kubernetes.io/name: kelvin}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: coordinator}}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: coordinator}}
      ports:
        - {protocol: TCP, port: 7000}
        - {protocol: TCP, port: 6222}
    - from:
        - podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: replica}}
      ports:
        - {protocol: TCP, port: 8443}
        - {protocol: TCP, port: 4222}
    # /metrics for Prometheus, in the namespace of that name.
    - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
      ports:
        - {protocol: TCP, port: 8443}
    # Users' programs in this namespace, with this label.
    - from:
        - podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: client}}
      ports:
        - {protocol: TCP, port: 8443}
  # An identity provider and webhooks need a further policy: see "What is allowed" in docs/kubernetes.md.
  egress:
    - to:
        - podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: coordinator}}
      ports:
        - {protocol: TCP, port: 7000}
        - {protocol: TCP, port: 6222}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kelvin-replica
  labels: {app.kubernetes.io/name: kelvin}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: replica}}
  policyTypes: [Ingress, Egress]
  # Replicas send each other gradients and parameters. They accept only those of their own experiment.
  ingress:
    - from:
        - podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: replica}}
      ports:
        - {protocol: TCP, port: 7100}
  egress:
    - to:
        - podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: replica}}
      ports:
        - {protocol: TCP, port: 7100}
    - to:
        - podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: coordinator}}
      ports:
        - {protocol: TCP, port: 8443}
        - {protocol: TCP, port: 4222}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kelvin-client
  labels: {app.kubernetes.io/name: kelvin}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: client}}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: {matchLabels: {app.kubernetes.io/name: kelvin, app.kubernetes.io/component: coordinator}}
      ports:
        - {protocol: TCP, port: 8443}
