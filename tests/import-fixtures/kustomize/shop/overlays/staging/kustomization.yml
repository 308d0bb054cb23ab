bases: [../production]
nameSuffix: -next
commonLabels: { env: staging }
configMapGenerator: [{ name: settings, behavior: replace, literals: [LEVEL=debug] }]
patchesStrategicMerge:
  - |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: api}
    $patch: delete
  - |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db}
    spec: {template: {spec: {containers: [{$patch: replace}, {name: mysql, image: mysql}]}}}
patchesJson6902:
  - target: { group: apps, version: v1, kind: Deployment, name: "a.*" }
    patch: |
      - {op: test, path: /spec/replicas, value: 8}
      - {op: replace, path: /spec/replicas, value: 2}
      - {op: copy, from: /spec/replicas, path: /spec/minReadySeconds}
      - {op: move, from: /metadata/labels/team, path: /metadata/labels/acme~1team}
      - {op: remove, path: /spec/template/spec/containers/0/ports/0}
      - {op: add, path: /spec/template/spec/containers/0/args/0, value: run}
