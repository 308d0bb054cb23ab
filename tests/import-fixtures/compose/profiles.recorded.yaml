name: shop
services:
  aa:
    profiles:
      - x
      - z
    image: example/aa
    networks:
      default: null
  api:
    depends_on:
      aa:
        condition: service_started
        required: false
    environment:
      DB_HOST: db
    image: acme/api
    networks:
      default: null
    ports:
      - mode: ingress
        target: 80
        published: "80"
        protocol: tcp
  db:
    profiles:
      - full
    image: postgres:16
    networks:
      default: null
networks:
  default:
    name: shop_default
