name: default-names
services:
  api:
    image: acme/api
    networks:
      default: null
    scale: 3
networks:
  default:
    name: default-names_default
