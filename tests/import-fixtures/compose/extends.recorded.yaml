name: extends
services:
  api:
    depends_on:
      cache:
        condition: service_started
        required: true
    deploy:
      replicas: 8
    environment:
      DB_HOST: orders
    image: acme/app
    mem_limit: "1073741824"
    networks:
      default: null
    ports:
      - mode: ingress
        target: 80
        protocol: tcp
  billing:
    depends_on:
      cache:
        condition: service_started
        required: true
    deploy:
      replicas: 4
    environment:
      DB_HOST: users
    image: acme/app
    mem_limit: "1073741824"
    networks:
      default: null
  cache:
    image: redis
    networks:
      default: null
  exports:
    depends_on:
      reports:
        condition: service_started
        required: true
    image: acme/exports
    networks:
      default: null
    volumes_from:
      - reports:ro
  orders:
    image: postgres
    networks:
      default: null
  reports:
    depends_on:
      billing:
        condition: service_started
        restart: true
        required: true
      users:
        condition: service_started
        restart: true
        required: true
    image: acme/reports
    links:
      - users:accounts
    network_mode: service:billing
  users:
    image: mysql
    networks:
      default: null
networks:
  default:
    name: extends_default
