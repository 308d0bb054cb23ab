name: mounts
services:
  aa:
    image: example/aa
    networks:
      default: null
  bb:
    image: example/bb
    networks:
      default: null
  both:
    image: nginx
    networks:
      default: null
    volumes:
      - type: bind
        source: ./a.conf
        target: /etc/nginx/conf.d/a.conf
        bind: {}
      - type: bind
        source: ./b.conf
        target: /etc/nginx/conf.d/b.conf
        bind: {}
  declared:
    configs:
      - source: b
        target: /etc/nginx/nginx.conf
    image: nginx
    networks:
      default: null
  long:
    image: nginx
    networks:
      default: null
    volumes:
      - type: bind
        source: ./b.conf
        target: /etc/nginx/conf.d/default.conf
  short:
    image: nginx
    networks:
      default: null
    ports:
      - mode: ingress
        target: 80
        published: "80"
        protocol: tcp
    volumes:
      - type: bind
        source: ./b.conf
        target: /etc/nginx/conf.d/default.conf
        bind: {}
networks:
  default:
    name: mounts_default
configs:
  b:
    name: mounts_b
    content: proxy_pass http://bb;
