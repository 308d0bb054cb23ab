apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [cache.yaml]
vars: [{ name: CACHE, objref: { apiVersion: v1, kind: Service, name: cache } }]
patches:
  - target: { kind: Deployment, labelSelector: "tier in (app, web),!legacy" }
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: CACHE_HOST, value: $(CACHE)}}
