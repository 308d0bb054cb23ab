services:
  legacy: { image: acme/legacy }
