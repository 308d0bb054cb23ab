services:
  api: { image: example/api, ports: ["80:80"], depends_on: [aa] }
  aa: { image: example/aa }
