apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - disruption-budget.yaml
  - network-policy.yaml
  - service.yaml
  - statefulset.yaml
# Its name ends with a hash of the contents. So a change restarts the Pods, one after the other.
configMapGenerator:
  - name: muster
    files: [muster.yaml, topics.yaml]
images:
  # The image that `make image` builds. Add newName for your registry.
  - name: muster
    newTag: 0.9.0
  - name: broker
    newName: registry.example/broker
    newTag: "1"
