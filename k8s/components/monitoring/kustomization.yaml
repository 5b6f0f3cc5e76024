# For clusters with the Prometheus operator, which defines the kinds PodMonitor and PrometheusRule.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- networkpolicy.yaml
- podmonitor.yaml
- prometheusrule.yaml
patches:
- path: deployment.yaml
  target:
    kind: Deployment
    name: vr
