services:
  short: { image: nginx, ports: ["80:80"], volumes: ["./a.conf:/etc/nginx/conf.d/default.conf"] }
  long: { image: nginx, volumes: ["./a.conf:/etc/nginx/conf.d/default.conf:ro"] }
  both: { image: nginx, volumes: ["./a.conf:/etc/nginx/conf.d/a.conf"] }
  declared: { image: nginx, configs: [{ source: a, target: /etc/nginx/nginx.conf }] }
  aa: { image: example/aa }
  bb: { image: example/bb }
configs:
  a: { file: a.conf }
  b: { content: "proxy_pass http://${BACKEND:-bb};" }
