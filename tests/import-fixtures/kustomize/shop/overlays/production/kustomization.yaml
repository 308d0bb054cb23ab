resources: [../../base]
components: [../../components/cache]
namespace: shop
namePrefix: prod-
labels: [{ pairs: { env: prod }, includeSelectors: true }, { pairs: { team: shop } }]
commonAnnotations: { owner: shop }
replicas: [{ name: api, count: 8 }]
images: [{ name: postgres, newTag: "16" }, { name: acme/api, newName: acme/shop-api }]
configMapGenerator:
  - name: settings
    behavior: merge
    literals:
      - level="hunter2"
patches: [{ path: api.yaml }]
replacements:
  - source: { kind: Service, name: db }
    targets:
      - select: { kind: Deployment, name: api }
        fieldPaths: ["spec.template.spec.containers.[name=api].env.[name=DB_ADDR].value"]
        options: { delimiter: ":" }
