name: deploy
services:
  api:
    cpus: 1.5
    environment:
      DB_HOST: orders
    image: acme/api
    networks:
      default: null
    scale: 5
  orders:
    image: postgres
    networks:
      default: null
  users:
    image: mysql
    networks:
      default: null
networks:
  default:
    name: deploy_default
