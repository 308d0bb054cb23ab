services:
  api: { image: acme/api, scale: 2 }
