# The same objects as the chart's default. Secrets are not kept in a repository; make them first:
#   mkdir -p secret && echo "key-$(openssl rand -hex 32)" > secret/cluster-secret && openssl rand -hex 32 > secret/http-token
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - serviceaccount.yaml
  - services.yaml
  - statefulset.yaml
  - poddisruptionbudget.yaml
  - networkpolicy.yaml
configMapGenerator:
  - name: gossip
    files: [experiment.yaml]
    # named by its content: a pod keeps the file that it was made with
    options: { immutable: true }
secretGenerator:
  - name: gossip-auth
    files: [secret/cluster-secret, secret/http-token]
    options: { disableNameSuffixHash: true }
labels:
  - pairs: { app.kubernetes.io/name: gossip, app.kubernetes.io/instance: gossip }
    includeSelectors: true
  - pairs: { app.kubernetes.io/version: "0.9.0" }
images:
  - name: gossip
    newTag: "0.9.0"
