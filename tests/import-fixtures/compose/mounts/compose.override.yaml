services:
  short: { volumes: ["./b.conf:/etc/nginx/conf.d/default.conf"] }
  long: { volumes: [{ type: bind, source: b.conf, target: /etc/nginx/conf.d/default.conf }] }
  both: { volumes: ["./b.conf:/etc/nginx/conf.d/b.conf"] }
  declared: { configs: [{ source: b, target: /etc/nginx/nginx.conf }] }
